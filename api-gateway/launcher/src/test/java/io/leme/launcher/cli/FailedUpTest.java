package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.machine.PortCheck;
import io.leme.testbed.cluster.ServerPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A start of `leme up` that fails leaves nothing that changes the next one.
class FailedUpTest {
    @TempDir Path folder;

    @Test
    void aPortOfTwoFlagsIsRefused() {
        int port = ServerPorts.next();

        assertThatThrownBy(() -> PortCheck.require("127.0.0.1", Map.of("--a", port, "--b", port)))
                .hasMessageContaining("both name port " + port);
    }

    @Test
    @Tag("server")
    void aFirstStartWhoseGatewayFailsLeavesNeitherStoreNorKey() throws Exception {
        Path policy =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
        var data = new UpDataDirectory(folder.resolve("data"));
        String[] flags = {
            "--encrypt-secrets",
            "--audit-policy-file=" + policy,
            "--audit-log-path=" + policy.resolve("audit.log")
        };

        assertThatThrownBy(() -> new InProcessCluster(data.root(), flags))
                .hasMessageContaining("audit.log");

        assertThat(data.keys().resolve("server.crt")).exists();
        assertThat(data.store()).doesNotExist();
        assertThat(data.encryption()).doesNotExist();
    }

    @Test
    void whatWasThereBeforeStays() throws Exception {
        var data = new UpDataDirectory(folder);
        Files.createDirectories(data.keys());
        Files.createFile(data.encryption());
        FirstStart.in(data, false).close();
        Files.createDirectories(data.store());
        Files.createFile(data.backupMarker());
        FirstStart.in(data, false).close();

        assertThat(List.of(data.encryption(), data.store(), data.backupMarker()))
                .allMatch(Files::exists);
    }

    @Test
    void theMarkerOfAnImportThatWasKilledHasNoEffect() throws Exception {
        var data = new UpDataDirectory(folder);
        Files.createFile(data.backupMarker());

        var request = ParsedFlags.up("--data-dir=" + folder);

        assertThat(request.api().activity().maintains()).isTrue();
        try (var _ = FirstStart.in(data, false)) {
            assertThat(data.backupMarker()).doesNotExist();
        }
    }
}
