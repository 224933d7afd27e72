package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.cli.TestMachine.SECRETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.NotifySocket;
import io.leme.launcher.LemeMain;
import io.leme.launcher.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class UpDefaultsTest {
    @AutoClose private final Closer closer = new Closer();

    @TempDir Path folder;

    private TestMachine machine(String name) {
        return closer.add(new TestMachine(folder.resolve(name)));
    }

    @Test
    void outputThatGoesToNoTerminalHasNoLinkThatSignsIn() throws Exception {
        try (var cluster = new InProcessCluster(folder)) {
            assertThat(cluster.banner())
                    .contains("/console/ ('leme console'")
                    .doesNotContain("token");
        }
    }

    @Test
    void theAuditLogNamesWhoReadsASecretAndHasNeitherValuesNorKeys() throws Exception {
        TestMachine a = machine("a").found();
        a.send("PUT", "/kv/default/colour", "red");
        a.send("POST", SECRETS, "{\"metadata\":{\"name\":\"db\"},\"data\":{\"a\":\"c3dvcmQ=\"}}");
        a.send("GET", SECRETS + "/db", "");

        Path log = a.data.resolve("audit.log");
        assertEventually(() ->
                assertThat(Files.readAllLines(log))
                        .anySatisfy(line ->
                                assertThat(line)
                                        .contains("\"verb\":\"get\"", "secrets/db", "leme-admin")));
        assertThat(log).content().doesNotContain("c3dvcmQ", "colour");
    }

    @Test
    void aMemberKeepsTheNameThatItsConfigurationWasOnceTakenFor() throws Exception {
        TestMachine a = machine("a").found("--name=true");
        machine("b").join(a.invite(), "--name=b");
        assertEventually(() -> assertThat(a.data.resolve("cluster/machine.json")).exists());
        a.close();

        a.start("--config=" + Files.writeString(folder.resolve("leme.yaml"), "name: y"));

        assertEventually(
                () -> assertThat(a.send("GET", "/leme/cluster/status", "")).contains("\"true\""));
    }

    /// Each notifier reports the stop, and one that watches no member would always feed the
    /// watchdog.
    @Test
    @Tag("process")
    void aStartThatBeginsAgainForNewSettingsHasOneNotifierOfSystemd() throws Exception {
        TestMachine a = machine("a").found("--name=a");
        TestMachine b = machine("b").join(a.invite(), "--name=b");
        assertEventually(() ->
                assertThat(a.send("POST", "/leme/cluster/settings/show", "{}")).contains("\"b\""));
        b.close();
        a.leme().output("settings set --event-ttl 2h");
        NotifySocket systemd = closer.add(NotifySocket.open());
        Path log = folder.resolve("b.log");
        var command =
                new ProcessBuilder(JavaCommand.of(LemeMain.class, "up", "--data-dir=" + b.data));
        command.environment().put("NOTIFY_SOCKET", systemd.name());
        Process process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        closer.add("b", process::destroyForcibly);
        systemd.through("READY=1");

        process.destroy();
        process.waitFor();
        systemd.send("END");

        assertThat(log).content().contains("Starting again");
        assertThat(systemd.through("END"))
                .filteredOn(each -> each.startsWith("STOPPING"))
                .hasSize(1);
    }
}
