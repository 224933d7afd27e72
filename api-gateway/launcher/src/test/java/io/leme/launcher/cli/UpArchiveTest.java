package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.BackupManifest;
import io.leme.store.archive.format.ArchiveKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which archives `leme up` and `leme settings` accept, and which count as a backup.
@Tag("server")
final class UpArchiveTest {
    private static final String KEYLESS = "needs --archive-key-file";

    @TempDir private Path folder;
    @AutoClose private TestMachine machine;
    private String url;
    private String key;

    @BeforeEach
    void makeKey() throws Exception {
        machine = new TestMachine(folder.resolve("a"));
        url = "--archive-url=" + folder.resolve("archive");
        key =
                "--archive-key-file="
                        + Files.writeString(
                                folder.resolve("key"), ArchiveKeys.generate(new SecureRandom()));
    }

    @Test
    void aNewArchiveNeedsAKeyAndAPlaceThatCanBeWritten() throws Exception {
        Path config =
                Files.writeString(folder.resolve("config"), url.substring(2).replace("=", ": "));
        for (String flag : List.of(url, "--config=" + config)) {
            assertThatThrownBy(() -> machine.start(machine.ports(), flag))
                    .hasMessageContaining(KEYLESS);
        }
        assertThat(machine.data.resolve("pki")).doesNotExist();
        machine.found();

        assertThat(machine.leme().failure("settings set " + url)).contains(KEYLESS);
        assertThat(
                        machine.leme()
                                .failure(
                                        "settings set %s --archive-url=%s/below"
                                                .formatted(key, config)))
                .contains("the archive can't be written");
        assertThat(
                        machine.leme()
                                .failure(
                                        "settings set %s --archive-key-file=%s"
                                                .formatted(url, config)))
                .contains("expected 32 bytes");
        machine.leme().output("settings set " + url + " " + key);
        assertThat(machine.leme().failure("settings unset archive-key-file")).contains(KEYLESS);
    }

    @Test
    void aPlainArchiveOfAnEarlierReleaseGoesOnAndIsNoBackupUntilItHasAKey() throws Exception {
        machine.found().close();
        assertThatThrownBy(() -> machine.found(url)).hasMessageContaining(KEYLESS);
        // What that release has recorded at its last start.
        BackupManifest.announce(
                UpSettings.of(UpSettings.commandLine(List.of("--data-dir=" + machine.data, url))));

        machine.start(machine.ports(), url);

        assertEventually(() ->
                assertThat(machine.leme().run("status").out())
                        .contains(
                                "Archive:  reaches to",
                                "Backup:   none yet",
                                "Problem: The archive is not encrypted"));
        assertThat(machine.send("GET", "/metrics", "")).contains("{kind=\"plain_archive\"} 1.0");
        machine.leme().output("settings set --event-ttl=2h");
        machine.leme().output("settings set " + key);
        machine.close();
        machine.start(machine.ports(), url);
        assertEventually(() ->
                assertThat(machine.leme().run("status").out())
                        .contains("Backup:   0 min ago", "Nothing needs attention"));
    }
}
