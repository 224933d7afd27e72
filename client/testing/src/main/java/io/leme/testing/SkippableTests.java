package io.leme.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Lists the tests that ask for a program, in the file that `LEME_SKIPPABLE_TESTS` names. CI runs
/// all tests without the programs, and then these with them.
///
/// JUnit finds this extension by itself. The tests of a JVM run one at a time.
public final class SkippableTests
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback {
    /// The running test as Surefire selects it: a class, or a class and a method.
    private static volatile String running = "";

    @Override
    public void beforeAll(ExtensionContext context) {
        running = context.getRequiredTestClass().getName();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        running =
                context.getRequiredTestClass().getName()
                        + "#"
                        + context.getRequiredTestMethod().getName();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        running = context.getRequiredTestClass().getName();
    }

    static void addRunningTest() {
        String file = System.getenv("LEME_SKIPPABLE_TESTS");
        if (file == null) {
            return;
        }
        try {
            Files.write(
                    Path.of(file),
                    List.of(running),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
