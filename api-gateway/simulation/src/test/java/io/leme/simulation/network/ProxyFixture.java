package io.leme.simulation.network;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.endpoint.EndpointMirroringController;
import io.leme.controllers.endpoint.EndpointSliceController;
import io.leme.controllers.endpoint.EndpointsController;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.config.NetworkSettings;
import io.leme.simulation.config.SimulationSettings;
import io.leme.simulation.node.SimulatedNodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// A simulated node with the pods `a`, `b` and `c`, and the proxy. A pod says its name and its
/// port, and then repeats what it reads.
abstract class ProxyFixture extends ClusterFixture implements PodServers {
    static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");
    private static final int READ_TIMEOUT_MILLIS = 60_000;

    /// The programs, by the names of their pods.
    final Map<String, InetSocketAddress> programs = new ConcurrentHashMap<>();

    @BeforeEach
    final void startPods() {
        run(context -> {
            SimulatedNodes.register(
                    context,
                    new SimulationSettings(
                            1,
                            Duration.ZERO,
                            1,
                            Optional.empty(),
                            false,
                            NetworkSettings.STANDARD));
            EndpointSliceController.register(context);
            EndpointsController.register(context);
            EndpointMirroringController.register(context);
        });
        Stream.of("a", "b", "c").forEach(name -> createPod(name, "node-1"));
    }

    @Override
    public Optional<InetSocketAddress> program(KubeObject pod, int port) {
        return Optional.ofNullable(programs.get(pod.name()));
    }

    @Override
    public void answer(KubeObject pod, int port, InputStream in, OutputStream out)
            throws IOException {
        out.write((pod.name() + ":" + port + "\n").getBytes(StandardCharsets.UTF_8));
        in.transferTo(out);
    }

    final ControllerContext startProxy(boolean external) {
        return run(context -> ServiceProxy.register(context, external, this));
    }

    final void createPod(String name, String node) {
        create(
                ApiKind.POD,
                """
                metadata:
                  name: %s
                  labels: {app: web}
                  annotations: {simulation.leme.io/stopped: never}
                spec: {nodeName: %s, containers: [{name: app, image: app}]}
                """
                        .formatted(name, node));
    }

    /// Creates the Service `web` with a node port that is free on this machine.
    final InetSocketAddress createNodePort(String moreSpec) {
        int port =
                new Random()
                        .ints(30_000, 32_768)
                        .filter(ProxyFixture::isFree)
                        .findFirst()
                        .orElseThrow();
        create(
                ApiKind.SERVICE,
                """
                {metadata: {name: web},
                 spec: {type: NodePort, ports: [{port: 80, targetPort: 8080, nodePort: %d}], %s}}
                """
                        .formatted(port, moreSpec));
        return new InetSocketAddress(LOCALHOST, port);
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, LOCALHOST)) {
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    static Socket connect(InetSocketAddress address) throws IOException {
        var socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        return socket;
    }

    static String readLine(Socket socket) throws IOException {
        var line = new StringBuilder();
        for (int next = socket.getInputStream().read();
                next >= 0 && next != '\n';
                next = socket.getInputStream().read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    /// The first lines of this many connections.
    static List<String> greetings(InetSocketAddress address, int count) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            try (Socket socket = connect(address)) {
                lines.add(readLine(socket));
            }
        }
        return lines;
    }

    static void assertRefused(InetSocketAddress address) {
        assertThatThrownBy(() -> connect(address).close()).isInstanceOf(ConnectException.class);
    }

    static void assertReset(Socket socket) {
        assertThatThrownBy(() -> readLine(socket)).isInstanceOf(SocketException.class);
    }

    static void assertReset(InetSocketAddress address) {
        assertThatThrownBy(() -> greetings(address, 1))
                .isInstanceOf(SocketException.class)
                .hasMessageContaining("reset");
    }
}
