package io.leme.launcher.cluster;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.cluster.StreamingGateway.PODS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.outbound.DialObserver;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.EgressSelectorFile;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.launcher.cluster.FakeEgressProxy.Behavior;
import io.leme.launcher.cluster.FakeEgressProxy.Kind;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tunnels through each kind of egress proxy.
@Tag("slow")
class EgressTunnelTest extends StreamingFixture {
    private static final Duration PATIENT = Duration.ofMinutes(1);

    @AutoClose private final Closer closer = new Closer();

    @ParameterizedTest
    @EnumSource(Kind.class)
    void requestsShareATunnelAndNeverGoAroundIt(Kind kind) throws Exception {
        FakeEgressProxy proxy = proxy(kind);
        var client = new OutboundClient();
        String target = "127.0.0.1:" + kubelet.port();
        byte[] body = new byte[300_000];
        var request =
                new OutboundRequest(
                        "POST",
                        HttpUrl.parse("https://" + target + "/a"),
                        List.of(),
                        List.of(body),
                        DialOptions.trusting(
                                        PemFiles.certificates(gateway.keys.authorityCertificate()))
                                .through(proxy.client()));
        Callable<byte[]> call = () -> client.fetch(request, _ -> false, PATIENT, 1 << 20).body();

        assertThat(call.call())
                .hasSize("from the kubelet".length() + body.length)
                .isEqualTo(call.call());
        assertThat(proxy.targets).containsExactly(target);

        proxy.close();
        assertThatThrownBy(call::call).isInstanceOf(IOException.class);
        proxy.behavior = Behavior.REFUSING;
        proxy.start();
        assertThatThrownBy(call::call).hasMessageEndingWith("No agent available");
        assertThat(kubelet.requests).hasSize(2);

        proxy.behavior = Behavior.WORKING;
        assertThat(call.call()).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "GRPC"})
    void aDialThroughASilentProxyEndsByInterruptOrTimeout(Kind kind) throws Exception {
        FakeEgressProxy proxy = proxy(kind);
        proxy.behavior = Behavior.SILENT;
        var dial = new FutureTask<>(() -> open(proxy, "localhost", kubelet.port(), PATIENT));
        Thread thread = Thread.ofVirtual().start(dial);
        eventually(() -> proxy.targets.contains("localhost:" + kubelet.port()));

        thread.interrupt();

        assertThatThrownBy(dial::get).hasMessageEndingWith("context canceled");
        assertThatThrownBy(() -> open(proxy, "localhost", kubelet.port(), Duration.ofMillis(100)))
                .hasMessageEndingWith("context deadline exceeded");
        eventually(() -> proxy.tunnels.get() == 0);
    }

    /// The target echoes, so its writer stalls only if both directions push back.
    @ParameterizedTest
    @EnumSource(names = {"UNIX", "GRPC"})
    void aReaderThatPausesStopsTheWriterAndLosesNothing(Kind kind) throws Exception {
        FakeEgressProxy proxy = proxy(kind);
        var port = closer.add(new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1")));
        Socket tunnel = open(proxy, "localhost", port.getLocalPort(), PATIENT);
        Socket target = closer.add(port.accept());
        tunnel.setSoTimeout(1);
        assertThatThrownBy(tunnel.getInputStream()::read)
                .isInstanceOf(SocketTimeoutException.class);
        tunnel.setSoTimeout(0);
        FakeEgressProxy.background(
                () -> target.getInputStream().transferTo(target.getOutputStream()));
        byte[] block = new byte[1 << 20];
        new Random(7).nextBytes(block);

        int blocks = 1;
        while (FakeEgressProxy.background(() -> tunnel.getOutputStream().write(block))
                .join(Duration.ofMillis(500))) {
            blocks++;
            assertThat(blocks).isLessThan(128);
        }

        for (int i = 0; i < blocks; i++) {
            assertThat(tunnel.getInputStream().readNBytes(block.length)).isEqualTo(block);
        }
        target.close();
        assertThat(tunnel.getInputStream().read()).isEqualTo(-1);
        eventually(() -> proxy.tunnels.get() == 0);
    }

    @Test
    void aHostNameAddsNothingToTheRequestForTheProxy() throws Exception {
        FakeEgressProxy proxy = proxy(Kind.TCP);

        assertThatThrownBy(() -> open(proxy, "localhost HTTP/1.1\r\nA", kubelet.port(), PATIENT))
                .hasMessage("dial tcp: invalid host name");
    }

    @Test
    void theProxyAndTheTargetMustProveTheirNames() throws Exception {
        FakeEgressProxy proxy = proxy(Kind.TLS);
        EgressProxy right = proxy.client().orElseThrow();
        Path file = proxy.config("");
        Files.writeString(file, Files.readString(file).replace("proxy.localhost", "localhost"));
        EgressProxy wrong =
                EgressSelectorFile.read(file, DialObserver.NONE).cluster().orElseThrow();
        var target = new InetSocketAddress(InetAddress.getLoopbackAddress(), kubelet.port());
        var tls = Optional.of(gateway.http.sslContext());

        assertThatThrownBy(() -> wrong.socket(target, "127.0.0.1", tls, PATIENT))
                .hasMessageContaining("egress proxy: tls: failed to verify");
        assertThatThrownBy(() -> right.socket(target, "localhost", tls, PATIENT))
                .hasMessageStartingWith("tls: failed to verify");
    }

    @ParameterizedTest
    @EnumSource(names = {"TLS", "GRPC"})
    void logsCommandsPortsAndProxiesPassTheTunnel(Kind kind) throws Exception {
        FakeEgressProxy proxy = proxy(kind);
        var via = closer.add(new StreamingGateway(folder, proxy.client()));
        via.proxiesToLoopback = true;
        via.create(
                "nodes",
                """
                metadata: {name: a}
                status:
                  addresses: [{type: InternalIP, address: 127.0.0.1}]
                  daemonEndpoints: {kubeletEndpoint: {Port: %d}}
                """
                        .formatted(kubelet.port()));
        via.createPod("a", "a", "{}");

        for (String path :
                List.of(
                        PODS + "a/log",
                        "/api/v1/nodes/a/proxy/x",
                        PODS + "https:a:" + kubelet.port() + "/proxy/x")) {
            assertThat(via.get(path)).isEqualTo("200 from the kubelet");
        }
        var command = ChannelClient.open(via, PODS + "a" + CAT, V5);
        command.send(0, "hello").join();
        command.send(CLOSE, "\0").join();
        assertThat(command.awaitEnd().on(1)).isEqualTo("hello");
        var forward = ChannelClient.open(via, PODS + "a/portforward?ports=9", V4);
        forward.send(0, REQUEST).join();
        assertThat(forward.awaitEnd().on(0)).endsWith("port 9");
        assertThat(proxy.targets).hasSize(5);
        eventually(() -> proxy.tunnels.get() == 0);

        proxy.close();
        assertThat(via.get(PODS + "a/log")).startsWith("500").contains("through the egress proxy");
    }

    private FakeEgressProxy proxy(Kind kind) throws Exception {
        return closer.add(new FakeEgressProxy(kind, folder, gateway.keys));
    }

    private Socket open(FakeEgressProxy proxy, String host, int port, Duration timeout)
            throws IOException {
        return closer.add(
                proxy.client()
                        .orElseThrow()
                        .socket(
                                InetSocketAddress.createUnresolved(host, port),
                                "",
                                Optional.empty(),
                                timeout));
    }
}
