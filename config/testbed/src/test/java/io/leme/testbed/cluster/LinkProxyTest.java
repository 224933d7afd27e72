package io.leme.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkProxyTest {
    private final ServerSocket target = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Link link = new Link();
    private final LinkProxy proxy = new LinkProxy();

    LinkProxyTest() throws IOException {
        proxy.forwardTo(target.getLocalPort(), link);
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        target.close();
    }

    @Test
    void aNewDelayAppliesToBothDirectionsOfAnOpenConnection() throws IOException {
        try (Socket client = connect();
                Socket server = target.accept()) {
            var _ = timeOfAByte(client, server);

            link.setDelay(Duration.ofMillis(30));

            assertThat(timeOfAByte(client, server)).isGreaterThanOrEqualTo(Duration.ofMillis(30));
            assertThat(timeOfAByte(server, client)).isGreaterThanOrEqualTo(Duration.ofMillis(30));
        }
    }

    @Test
    void allBytesArriveInOrderBeforeTheEndOfTheConnection() throws IOException {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        link.setDelay(Duration.ofMillis(5));

        try (Socket client = connect()) {
            client.getOutputStream().write(bytes);
        }

        try (Socket server = target.accept()) {
            assertThat(server.getInputStream().readAllBytes()).isEqualTo(bytes);
        }
    }

    @Test
    void bytesAndTheEndOfAConnectionWaitUntilEveryCutIsHealed() throws IOException {
        link.cut();
        link.cut();
        try (Socket client = connect()) {
            client.getOutputStream().write(7);
        }
        try (Socket server = target.accept()) {
            link.heal();
            server.setSoTimeout(50);
            assertThatThrownBy(server.getInputStream()::read)
                    .isInstanceOf(SocketTimeoutException.class);

            link.heal();
            server.setSoTimeout(0);
            assertThat(server.getInputStream().readAllBytes()).containsExactly(7);
        }
    }

    @Test
    void aConnectionEndsIfTheTargetIsDown() throws IOException {
        target.close();

        try (Socket client = connect()) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), proxy.port());
    }

    private static Duration timeOfAByte(Socket from, Socket to) throws IOException {
        long start = System.nanoTime();
        from.getOutputStream().write(7);
        assertThat(to.getInputStream().read()).isEqualTo(7);
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
