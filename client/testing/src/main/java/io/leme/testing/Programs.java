package io.leme.testing;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.util.Arrays;
import java.util.Optional;

/// Programs that are not part of the build, such as `etcd` and `kubectl`.
public final class Programs {
    private Programs() {}

    /// Skips the calling test if a program is not on the `PATH`. With the environment variable
    /// `LEME_REQUIRE_PROGRAMS=true` the test fails instead.
    public static void require(String... programs) {
        SkippableTests.addRunningTest();
        for (String program : programs) {
            boolean installed = find(program).isPresent();
            String reason = program + " is not on the path";
            if (!installed && "true".equals(System.getenv("LEME_REQUIRE_PROGRAMS"))) {
                fail(reason + ", and LEME_REQUIRE_PROGRAMS=true");
            }
            assumeTrue(installed, reason);
        }
    }

    /// The path of a program, if it is installed.
    public static Optional<String> find(String program) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Arrays.stream(path.split(File.pathSeparator, -1))
                .map(folder -> new File(folder, program))
                .filter(File::canExecute)
                .map(File::getPath)
                .findFirst();
    }
}
