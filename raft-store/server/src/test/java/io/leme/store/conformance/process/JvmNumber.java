package io.leme.store.conformance.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// The number of this JVM among those that run tests of this module at the same time, beginning
/// with 1. It names files that they must not share, such as the native library of a member: a
/// process crashes when another one overwrites the library that it has loaded.
final class JvmNumber {
    private static final Path DIRECTORY = Path.of("target", "conformance").toAbsolutePath();
    private static final int MAX = 100;

    /// Keeps the lock until the JVM ends: a channel that is garbage collected would release it.
    private static final List<FileChannel> LOCKED = new ArrayList<>();

    private static final int NUMBER = lockFirstFree();

    private JvmNumber() {}

    static int get() {
        return NUMBER;
    }

    private static int lockFirstFree() {
        try {
            Files.createDirectories(DIRECTORY);
            for (int number = 1; number <= MAX; number++) {
                FileChannel file =
                        FileChannel.open(
                                DIRECTORY.resolve("jvm-" + number + ".lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                if (file.tryLock() != null) {
                    LOCKED.add(file);
                    return number;
                }
                file.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        throw new IllegalStateException(MAX + " JVMs run tests in " + DIRECTORY);
    }
}
