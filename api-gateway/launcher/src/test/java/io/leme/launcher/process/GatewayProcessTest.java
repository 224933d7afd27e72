package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.GatewayMain;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme gateway` as a process, without a store.
@Tag("process")
class GatewayProcessTest {
    @TempDir Path folder;
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void whoWaitsForTheStoreSaysSoAndStopsWhenTold() throws Exception {
        String store = "http://127.0.0.1:" + ServerPorts.next();
        Process gateway = gateway("--store-endpoints=" + store);
        assertEventually(() -> assertThat(errors()).contains("The gateway listens on"));
        assertEventually(() -> assertThat(errors()).contains("Waiting for the store at " + store));
        assertThat(folder.resolve("data/kubeconfig"))
                .as("the sign that the gateway is ready")
                .doesNotExist();

        gateway.destroy();

        assertThat(gateway.waitFor()).isZero();
        assertThat(errors()).doesNotContain("WARN", "ERROR", "\tat ").endsWith(" - Stopped\n");
        assertThat(folder.resolve("out")).isEmptyFile();
    }

    @Test
    void anAddressThatIsNoneIsRefusedAtOnce() throws Exception {
        assertThat(gateway("--store-endpoints=127.0.0.1:port").waitFor()).isEqualTo(2);
        assertThat(errors()).contains("--store-endpoints", "127.0.0.1:port");
    }

    @Test
    void anAuthorityThatIsNoneIsRefusedAtOnce() throws Exception {
        Path rubbish = Files.writeString(folder.resolve("ca.crt"), "no certificate");

        Process gateway =
                gateway(
                        "--store-endpoints=https://127.0.0.1:" + ServerPorts.next(),
                        "--store-ca=" + rubbish);

        assertThat(gateway.waitFor()).isEqualTo(1);
        assertThat(errors())
                .contains("leme gateway: the store can't be used")
                .doesNotContain("\tat ");
    }

    private String errors() throws IOException {
        return Files.readString(folder.resolve("err"));
    }

    private Process gateway(String... arguments) throws IOException {
        List<String> command =
                JavaCommand.of(
                        GatewayMain.class,
                        "--data-dir=" + folder.resolve("data"),
                        "--port=" + ServerPorts.next());
        command.addAll(List.of(arguments));
        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(folder.resolve("out").toFile())
                        .redirectError(folder.resolve("err").toFile())
                        .start();
        started.add(process);
        return process;
    }
}
