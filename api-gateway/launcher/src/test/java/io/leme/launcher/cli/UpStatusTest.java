package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.kv.ByteSequence;
import io.leme.machinery.pki.PkiDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("server")
class UpStatusTest {
    @Test
    void aGatewayReportsTheMetricsOfTheMemberInItsProcess(@TempDir Path folder) throws Exception {
        try (TestMachine machine = new TestMachine(folder.resolve("a")).found()) {
            Files.writeString(folder.resolve("copy"), machine.kubeconfig());

            assertEventually(() ->
                    assertThat(machine.leme().run("status --kubeconfig copy").out())
                            .containsPattern("leader +healthy .* [\\d.]+ms +https:"));
        }
    }

    @Test
    void severalMachinesWithoutABackupAreAProblemAfterADay(@TempDir Path folder) throws Exception {
        try (var first = new TestMachine(folder.resolve("a"));
                var second = new TestMachine(folder.resolve("b"))) {
            var earlier = Clock.offset(Clock.systemUTC(), Duration.ofHours(-25));
            UpCertificates.serviceAccounts(
                    PkiDirectory.open(first.data.resolve("pki"), earlier, new SecureRandom()));
            first.start("--bind-address=127.0.0.1 " + first.ports());
            String invitation = first.invite();
            assertThat(first.leme().run("status").out()).doesNotContain("has no backup");

            second.join(invitation, "--name=b");

            assertEventually(() ->
                    assertThat(first.leme().run("status -o json").out())
                            .contains("\"alert\": \"LemeBackupMissing\""));
            assertThat(first.send("GET", "/metrics", "")).contains("{kind=\"no_backup\"} 1.0");
            try (LemeClient store = first.store("gateway")) {
                String taken = "{\"epochMillis\":" + System.currentTimeMillis() + "}";
                store.kv().put(ByteSequence.utf8("leme/cluster/backup"), ByteSequence.utf8(taken));
            }
            assertThat(first.leme().run("status").out()).doesNotContain("has no backup");
        }
    }

    @Test
    void newMachinesNeedNoBackupYet(@TempDir Path folder) throws Exception {
        try (var first = new TestMachine(folder.resolve("a")).found();
                var _ = new TestMachine(folder.resolve("b")).join(first.invite(), "--name=b")) {
            assertEventually(() ->
                    assertThat(first.send("GET", "/leme/cluster/status", "")).contains("\"b\""));

            assertThat(first.send("GET", "/leme/cluster/status", "")).doesNotContain("no_backup");
        }
    }

    @Test
    void anOldBackupIsAProblemAndAMetric(@TempDir Path folder) throws Exception {
        try (TestMachine machine = new TestMachine(folder.resolve("a")).found();
                LemeClient store = machine.store("gateway")) {
            assertEventually(() ->
                    assertThat(machine.leme().run("status").out())
                            .contains("Backup:   none yet", "Nothing needs attention"));

            store.kv()
                    .put(
                            ByteSequence.utf8("leme/cluster/backup"),
                            ByteSequence.utf8("{\"epochMillis\":5000}"));

            assertEventually(() ->
                    assertThat(machine.leme().run("status -o json").out())
                            .contains("\"alert\": \"LemeBackupOld\""));
            assertThat(machine.send("GET", "/metrics", "").lines())
                    .contains(
                            "leme_backup_timestamp_seconds 5.0",
                            "leme_cluster_problems{kind=\"unfinished_join\"} 0.0",
                            "leme_gateway_ready 1.0");
            assertThat(machine.send("GET", "/metrics?name%5B%5D=leme_gateway_ready", "").lines())
                    .filteredOn(line -> !line.startsWith("#"))
                    .containsExactly("leme_gateway_ready 1.0");
            assertThat(machine.leme().run("status -o json").out())
                    .containsPattern("\"gateways\": \\[[^]]*\\.crt\"");
        }
    }
}
