package io.leme.store.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(
        value = OS.LINUX,
        architectures = {"amd64", "aarch64"})
final class BackgroundThreadsTest {
    private static final Path THIS_THREAD = Path.of("/proc/thread-self");

    @Test
    void onlyTheNamedThreadIsLoweredAndOnlyOnce() throws Exception {
        int usual = nice();
        try (var other = Executors.newSingleThreadExecutor()) {
            long id =
                    Long.parseLong(
                            other.submit(() -> THIS_THREAD.toRealPath().getFileName().toString())
                                    .get());

            BackgroundThreads.lower(id);
            BackgroundThreads.lower(id);

            assertThat(other.submit(BackgroundThreadsTest::nice).get())
                    .isEqualTo(Math.min(19, usual + 5));
            assertThat(nice()).isEqualTo(usual);
        }
    }

    private static int nice() throws IOException {
        String stat = Files.readString(THIS_THREAD.resolve("stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16]);
    }
}
