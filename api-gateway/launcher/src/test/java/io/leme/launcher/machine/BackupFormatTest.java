package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.BackupFile;
import io.leme.store.server.RestoreRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups outlive releases, so what these tests read must stay readable.
class BackupFormatTest {
    private static final String FILE =
            """
            TEVNRUFSQ0gBAAZiYWNrdXAAEDNkOTU2ODM3M2MyNmJjOWQooYNy7e8QjUmO7WIEyJSqQFk2OEhkLCSm
            ba5owjWiM+3e1wy76p9vrMDZr50y/YJFXMOmWJ7MGGtkgNYbSD9f5nZFrgroVTG6v2YaemUpBTPEHaR6
            ArzoKDFWwWPpd1L7osNmittN6SyGwEfpqMk1/VBqCnZn97s=
            """;
    private static final String SEALED =
            """
            TEVNRUFSQ0gBAAhtYW5pZmVzdAAQM2Q5NTY4MzczYzI2YmM5ZChWlAHDuUA3dHCxBc9pp+e1OV7y02Pt
            hpz+O7qHTIF3eY5y191YzNNhl+eiW5tQj4ldMck0/n7MO306nNeJvypBUb5akzO3mDAgmwAnzZ/RVLU/
            22zLA3M2sIzRotD98lMLWx7m+rBIu3lT5g==
            """;

    @TempDir Path folder;

    private BackupFile backup() throws IOException {
        return new BackupFile(
                ArchiveKeys.read(Files.writeString(folder.resolve("key"), "A".repeat(43))));
    }

    private static byte[] bytes(String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    @Test
    void filesAndArchivedManifestsStayReadable() throws IOException {
        var snapshot = new ByteArrayOutputStream();

        byte[] manifest =
                backup().read(
                                folder,
                                new ByteArrayInputStream(bytes(FILE)),
                                content -> content.transferTo(snapshot));

        assertThat(manifest).asString().isEqualTo("manifest");
        assertThat(snapshot.toByteArray()).asString().isEqualTo("snapshot");
        assertThat(backup().open(bytes(SEALED))).isEqualTo(manifest);
    }

    @Test
    void anIntactFileWithAnIncompleteSnapshotIsNotVerified() {
        assertThatThrownBy(() ->
                        backup().verify(
                                        folder,
                                        new ByteArrayInputStream(bytes(FILE)),
                                        folder,
                                        _ -> {}))
                .hasMessageContaining("checksum of its snapshot");
    }

    @Test
    void recordsKeepTheirFields() throws IOException {
        String manifest =
                """
                {"keys":{"generation":1,"files":{"ca.crt":"PEM"}},"flags":{"--workers":["true"]},
                 "files":{"--token-auth-file":"YQ=="},"encryption":"YAML"}
                """;
        assertThat(BackupManifest.parse(manifest.getBytes(UTF_8)).json())
                .asString()
                .isEqualToIgnoringWhitespace(manifest);

        var record = new RestoreRecord(-1, 7, true, List.of("https://a:2379", "https://b:2379"));
        String text = "ffffffffffffffff\n7\ntrue\nhttps://a:2379\nhttps://b:2379";
        assertThat(record.text()).isEqualTo(text);
        assertThat(RestoreRecord.parse(text, "")).isEqualTo(record);
    }
}
