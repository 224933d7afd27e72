package io.leme.store.cli;

import static io.leme.store.config.SettingsFixture.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.LogOutputs.Rotation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSetupTest {
    @TempDir Path directory;
    private final LoggerContext context = new LoggerContext();

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void aFileIsContinuedWithTheLevelAndTheFormat() throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.log"), "earlier\n");
        apply("--log-outputs=" + file, "--log-format=json", "--log-level=warn");

        context.getLogger("io.leme.a").info("hidden");
        context.getLogger("io.leme.a").warn("shown");

        assertThat(Files.readString(file)).matches("earlier\n\\{.*\"msg\":\"shown\"}\n");
    }

    @Test
    void aFileThatCannotBeWrittenIsNamed() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> apply("--log-outputs=" + directory))
                .withMessageContaining("cannot write to " + directory);
    }

    @Test
    void aFullFileBecomesABackup() throws IOException {
        Path file = directory.resolve("etcd.log");
        apply(
                "--log-outputs=" + file,
                "--enable-log-rotation",
                "--log-rotation-config-json={\"maxsize\":1}");

        context.getLogger("io.leme.a").info("x".repeat(1 << 20));
        context.getLogger("io.leme.a").info("next");

        assertThat(Files.readString(file)).matches(".* INFO  a - next\n");
        assertThat(names()).hasSize(2).anyMatch(name -> name.matches("etcd-.*T.*\\.log"));
    }

    @Test
    void backupsAreLimitedByNumberAndAgeAndCompressed() throws IOException {
        for (String day : List.of("01", "05", "07", "08")) {
            Files.createFile(directory.resolve("etcd-2025-01-" + day + "T00-00-00.000.log"));
        }
        Files.createFile(directory.resolve("etcd-other.log"));

        cleanUp(new Rotation(1, Duration.ofDays(6), 0, false, false));
        assertThat(names()).hasSize(4).noneMatch(name -> name.contains("01T"));

        cleanUp(new Rotation(1, Duration.ZERO, 2, false, true));
        assertThat(names())
                .containsExactlyInAnyOrder(
                        "etcd-2025-01-07T00-00-00.000.log.gz",
                        "etcd-2025-01-08T00-00-00.000.log.gz",
                        "etcd-other.log");
    }

    private void cleanUp(Rotation rotation) {
        Clock clock = Clock.fixed(Instant.parse("2025-01-10T00:00:00Z"), ZoneOffset.UTC);
        try (var backups =
                new LogRotation(directory.resolve("etcd.log"), rotation, clock).backups) {
            backups.cleanLater();
        }
    }

    private void apply(String... flags) {
        context.setMDCAdapter(new LogbackMDCAdapter());
        LogSetup.apply(parse(flags).member().telemetry(), context);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
