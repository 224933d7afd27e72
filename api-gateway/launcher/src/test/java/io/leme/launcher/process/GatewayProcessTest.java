package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.GatewayMain;
import io.leme.testbed.cluster.ServerPorts;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `leme gateway` as a process, without a store.
@Tag("process")
class GatewayProcessTest {
    @TempDir Path folder;
    private final int port = ServerPorts.next();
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
    void aMalformedFrameOfHttp2IsAnsweredAndNotLogged() throws Exception {
        gateway("--store-endpoints=http://127.0.0.1:" + ServerPorts.next());
        assertEventually(() -> assertThat(errors()).contains("The gateway listens on"));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0";

        try (Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.getOutputStream().write((preface + "not a frame").getBytes(UTF_8));

            assertThat(socket.getInputStream().readAllBytes()).asString().contains("Frame length");
        }
        assertThat(errors()).doesNotContain("WARN", "ERROR", "\tat ");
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
                        "--port=" + port);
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
