package io.leme.gateway.audit.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.AuditSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingFileTest {
    private static final InstantSource CLOCK =
            InstantSource.fixed(Instant.parse("2026-03-10T15:04:05.006Z"));

    @TempDir Path folder;

    @Test
    void aFullFileIsRenamedAndNoLineIsSplitOrLost() throws IOException {
        Path file = folder.resolve("new/audit.log");
        try (var log = RotatingFile.open(file, rotation(0, 0, false), CLOCK)) {
            write(log, "one\n", "two\n", "three\n", "longer than a file\n", "five\n");
        }

        assertThat(contents(folder.resolve("new")))
                .containsExactly(
                        "audit-2026-03-10T15-04-05.006.log one\ntwo\n",
                        "audit-2026-03-10T15-04-05.007.log three\n",
                        "audit-2026-03-10T15-04-05.008.log longer than a file\n",
                        "audit.log five\n");
        assertThat(mode(file)).isEqualTo("rw-------");
        assertThat(mode(folder.resolve("new"))).isEqualTo("rwx------");
    }

    @Test
    void backupsThatAreTooManyAreDeletedAndTheOthersCompressed() throws IOException {
        Files.writeString(folder.resolve("audit-2026-03-07T00-00-00.000.log.gz"), "oldest");
        Files.writeString(folder.resolve("audit-2026-03-08T00-00-00.000.log"), "half");
        Files.writeString(folder.resolve("audit-2026-03-08T00-00-00.000.log.gz"), "cut off");
        Files.writeString(folder.resolve("audit-policy.log"), "other");
        Path file = Files.writeString(folder.resolve("audit.log"), "before\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        try (var log = RotatingFile.open(file, rotation(2, 0, true), CLOCK)) {
            write(log, "after\n");
        }

        assertThat(contents(folder))
                .containsExactly(
                        "audit-2026-03-08T00-00-00.000.log.gz half",
                        "audit-2026-03-10T15-04-05.006.log.gz before\n",
                        "audit-policy.log other",
                        "audit.log after\n");
        assertThat(mode(file)).isEqualTo("rw-------");
        assertThat(mode(folder.resolve("audit-2026-03-10T15-04-05.006.log.gz")))
                .isEqualTo("rw-------");
    }

    @Test
    void backupsThatAreTooOldAreDeletedAtTheStart() throws IOException {
        Files.writeString(folder.resolve("audit-2026-03-08T15-00-00.000"), "old");
        Files.writeString(folder.resolve("audit-2026-03-08T16-00-00.000"), "young");

        RotatingFile.open(folder.resolve("audit"), rotation(0, 2, false), CLOCK).close();

        assertThat(contents(folder))
                .containsExactly("audit ", "audit-2026-03-08T16-00-00.000 young");
    }

    @Test
    void aLineThatWasCutOffDoesNotSpoilTheNext() throws IOException {
        Path file = Files.writeString(folder.resolve("audit.log"), "cu");
        try (var log = RotatingFile.open(file, rotation(0, 0, false), CLOCK)) {
            write(log, "one\n");
        }

        assertThat(Files.readString(file)).isEqualTo("cu\none\n");
    }

    @Test
    void theLogGoesOnWhenItsFileCanBeOpenedAgain() throws IOException {
        Path file = folder.resolve("audit.log");
        try (var log = RotatingFile.open(file, rotation(0, 0, false), CLOCK)) {
            write(log, "is moved\n");
            Files.delete(file);
            Files.createDirectory(file);
            assertThatThrownBy(() -> write(log, "lost\n")).isInstanceOf(IOException.class);

            Files.delete(file);
            write(log, "kept\n");
        }

        assertThat(contents(folder)).containsExactly("audit.log kept\n");
    }

    private static AuditSettings.Rotation rotation(int backups, int days, boolean compress) {
        return new AuditSettings.Rotation(10, backups, Duration.ofDays(days), compress);
    }

    private static void write(RotatingFile log, String... lines) throws IOException {
        for (String line : lines) {
            log.write(line.getBytes(StandardCharsets.US_ASCII), line.length());
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static List<String> contents(Path directory) throws IOException {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    byte[] bytes =
                            (file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in)
                                    .readAllBytes();
                    contents.add(
                            file.getFileName()
                                    + " "
                                    + new String(bytes, StandardCharsets.US_ASCII));
                }
            }
        }
        return contents;
    }
}
