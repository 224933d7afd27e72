package io.leme.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceProxyTest extends ProxyFixture {
    private static final String SELECTOR = "selector: {app: web}";

    @Test
    void aNodePortReachesTheReadyPodsInTurnAndThenThoseThatTerminate() throws IOException {
        startProxy(true);
        InetSocketAddress port = createNodePort(SELECTOR);
        assertThat(greetings(port, 4)).containsExactly("a:8080", "b:8080", "c:8080", "a:8080");

        patch(ApiKind.POD, "b", "metadata: {annotations: {simulation.leme.io/ready: never}}");
        delete(ApiKind.POD, "c");
        assertThat(greetings(port, 3)).containsOnly("a:8080");

        delete(ApiKind.POD, "a");
        assertThat(greetings(port, 2)).containsExactlyInAnyOrder("a:8080", "c:8080");

        try (Socket open = connect(port)) {
            readLine(open);
            advanceSeconds(30);
            assertReset(open);
        }
        assertRefused(port);
        createPod("d", "node-1");
        assertThat(greetings(port, 1)).containsExactly("d:8080");
    }

    @Test
    void aClientKeepsItsPodUntilTheTimeoutOrThePodsEnd() throws IOException {
        startProxy(true);
        InetSocketAddress port =
                createNodePort(
                        SELECTOR
                                + ", sessionAffinity: ClientIP, sessionAffinityConfig:"
                                + " {clientIP: {timeoutSeconds: 3}}");
        for (int i = 0; i < 3; i++) {
            advanceSeconds(2);
            assertThat(greetings(port, 2)).containsOnly("a:8080");
        }
        advanceSeconds(3);
        assertThat(greetings(port, 2)).containsOnly("b:8080");

        delete(ApiKind.POD, "b");
        assertThat(greetings(port, 2)).containsOnly("a:8080");
    }

    @Test
    void listenersAndConnectionsEndWithTheServiceAndWithTheProxy() throws IOException {
        ControllerContext proxy = startProxy(true);
        for (Runnable end : List.<Runnable>of(() -> delete(ApiKind.SERVICE, "web"), proxy::close)) {
            InetSocketAddress port = createNodePort(SELECTOR);
            try (Socket open = connect(port)) {
                readLine(open);
                end.run();
                assertReset(open);
            }
            assertRefused(port);
        }
    }

    @Test
    void onlySimulatedPodsAreReached() throws IOException {
        startProxy(true);
        InetSocketAddress port = createNodePort("");
        create(ApiKind.NODE, "metadata: {name: real}");
        createPod("real", "real");
        patchStatus(ApiKind.POD, "real", "{phase: Running, podIP: 240.9.0.1}");
        create(
                ApiKind.ENDPOINT_SLICE,
                """
                metadata: {name: own, labels: {kubernetes.io/service-name: web}}
                addressType: IPv4
                ports: [{port: 9000}]
                endpoints:
                - {addresses: [240.9.0.1]}
                - {addresses: [240.9.0.2], targetRef: {kind: Pod, namespace: default, name: a}}
                - {addresses: [240.0.0.5]}
                """);
        assertRefused(port);

        createPod("d", "node-1");
        assertThat(greetings(port, 3)).containsOnly("d:9000");

        patch(
                ApiKind.NODE,
                "node-1",
                "metadata: {annotations: {simulation.leme.io/state: silent}}");
        assertReset(port);
    }

    @Test
    void aLoadBalancerWhosePortIsTakenHasAnotherUntilItIsFree() throws IOException {
        InetSocketAddress nodePort = createNodePort(SELECTOR);
        patch(ApiKind.SERVICE, "web", "spec: {type: LoadBalancer}");
        var own =
                InetAddress.ofLiteral(
                        new LoadBalancer(get(ApiKind.SERVICE, "web")).loopbackAddress());
        InetSocketAddress right;
        try (var taken = new ServerSocket(0, 1, LoopbackListeners.exists(own) ? own : LOCALHOST)) {
            right = new InetSocketAddress(taken.getInetAddress(), taken.getLocalPort());
            admin.update(
                    get(ApiKind.SERVICE, "web"),
                    service -> service.withObject("/spec/ports/0").put("port", right.getPort()));
            ControllerContext first = startProxy(true);
            InetSocketAddress substitute = balancer();
            assertThat(greetings(substitute, 1)).containsExactly("a:8080");
            advance(ServiceProxy.RETRY);
            assertThat(events("web"))
                    .filteredOn(event -> event.startsWith("FailedToListen"))
                    .singleElement()
                    .asString()
                    .contains(
                            ":" + right.getPort() + ", will retry",
                            "has the port " + substitute.getPort());

            first.close();
            startProxy(true);
            assertThat(balancer()).isEqualTo(substitute);
        }
        advance(ServiceProxy.RETRY);
        assertThat(balancer()).isEqualTo(right);
        assertThat(greetings(right, 1)).containsExactly("a:8080");

        patch(ApiKind.SERVICE, "web", "spec: {loadBalancerSourceRanges: [192.0.2.0/24]}");
        assertReset(right);
        patchStatus(ApiKind.SERVICE, "web", "loadBalancer: {ingress: [{hostname: example.org}]}");
        assertRefused(right);
        assertThat(greetings(nodePort, 1)).containsExactly("b:8080");
    }

    private InetSocketAddress balancer() {
        var balancer = new LoadBalancer(get(ApiKind.SERVICE, "web"));
        return new InetSocketAddress(
                InetAddress.ofLiteral(balancer.address()), balancer.ports().at("/0/port").asInt());
    }

    @Test
    void withoutExternalPortsOnlyTheAnnotationOpensOne() throws IOException {
        ControllerContext first = startProxy(false);
        InetSocketAddress nodePort = createNodePort(SELECTOR);
        patch(
                ApiKind.SERVICE,
                "web",
                "metadata: {annotations: {simulation.leme.io/listen: 'true'}}");
        String message = get(ApiKind.SERVICE, "web").condition(ServiceExposure.CONDITION).message();
        var port =
                new InetSocketAddress(
                        LOCALHOST, Integer.parseInt(message.replace("80 at 127.0.0.1:", "")));
        assertThat(greetings(port, 1)).containsExactly("a:8080");
        assertRefused(nodePort);

        first.close();
        startProxy(false);
        assertThat(greetings(port, 1)).containsExactly("a:8080");

        patch(ApiKind.SERVICE, "web", "metadata: {annotations: null}");
        assertRefused(port);
        assertThat(get(ApiKind.SERVICE, "web").status().has("conditions")).isFalse();
    }

    @Test
    void aProgramAnswersAClientThatHasClosedItsHalf() throws IOException {
        startProxy(true);
        InetSocketAddress port = createNodePort(SELECTOR + ", sessionAffinity: ClientIP");
        try (var program = new ServerSocket(0, 1, LOCALHOST)) {
            programs.put("a", new InetSocketAddress(LOCALHOST, program.getLocalPort()));
            try (Socket client = connect(port);
                    Socket served = program.accept()) {
                client.getOutputStream().write(new byte[40_000]);
                client.shutdownOutput();
                assertThat(served.getInputStream().readAllBytes()).hasSize(40_000);
                served.getOutputStream().write(7);
                served.shutdownOutput();
                assertThat(client.getInputStream().readAllBytes()).containsExactly(7);
            }
        }
        assertReset(port);
    }

    @Test
    void atTheBoundAnIdleConnectionMakesRoom() throws IOException {
        ControllerContext context = run(_ -> {});
        var pods =
                new EndpointPods(
                        context.informer(ApiKind.ENDPOINT_SLICE),
                        context.informer(ApiKind.POD),
                        context.informer(ApiKind.NODE));
        KubeObject pod = get(ApiKind.POD, "a");
        try (var connections = new ProxyConnections(pods, this, clock.unscaledTimers(), 2);
                var listeners = new LoopbackListeners()) {
            ServerSocket listener =
                    listeners.open(
                            new InetSocketAddress(LOCALHOST, 0),
                            client ->
                                    connections.serve(
                                            client,
                                            pod.key(),
                                            new PodBackend(pod.key(), pod.uid(), 1)));
            var port = new InetSocketAddress(LOCALHOST, listener.getLocalPort());
            try (Socket active = connect(port);
                    Socket idle = connect(port)) {
                readLine(active);
                readLine(idle);
                assertReset(port);

                advance(ProxyConnections.MIN_IDLE);
                active.getOutputStream().write('\n');
                readLine(active);
                assertThat(greetings(port, 1)).containsExactly("a:1");
                assertReset(idle);
            }
        }
    }
}
