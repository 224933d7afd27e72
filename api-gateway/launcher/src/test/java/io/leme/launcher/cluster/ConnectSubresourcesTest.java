package io.leme.launcher.cluster;

import static io.leme.launcher.cluster.StreamingGateway.PODS;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The subresources that kubelets and pods answer, with real clients.
@Tag("slow")
class ConnectSubresourcesTest extends StreamingFixture {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    web/log?tailLines=1       | 200 two
                    web/log?tailLines=-1      | 422 PodLogOptions "web" is invalid: tailLines
                    web/log?container=other   | 400 container other is not valid for pod web
                    web/log?previous=true     | 400 previous terminated container "main"
                    none/log                  | 404 pods "none" not found
                    web/log/more              | 404 the server could not find
                    web/exec?stdout=true      | 400 Upgrade request required
                    web/portforward?ports=0   | 400 unable to parse "0" as a port
                    web/exec?dryRun=All       | 400 dryRun is not supported
                    web//log                  | 404 the server could not find
                    web;more/log              | 404 pods "web;more" not found
                    web%2Flog?tailLines=1     | 200 two
                    /log?fieldSelector=metadata.name=web | 400 name must be provided
                    web/proxy/..%2F           | 400 Invalid request path
                    web/proxy/                | 200 home
                    web/proxy                 | 301
                    web/proxy/other           | 404 404 page not found
                    web:81/proxy/             | 503 error trying to reach service
                    ftp:web:80/proxy/         | 400 invalid pod request "ftp:web:80"
                    """)
    void plainRequestsAreAnsweredAsByKubernetes(String target, String answer) throws Exception {
        assertThat(gateway.get(PODS + target)).startsWith(answer);
    }

    @Test
    void aPodWithoutANodeHasNoLogAndNoProcesses() throws Exception {
        gateway.createPod("pending", "", "{}");

        assertThat(gateway.get(PODS + "pending/log")).isEqualTo("204 ");
        assertThat(gateway.get(PODS + "pending" + CAT))
                .isEqualTo("400 pod pending does not have a host assigned");
    }

    @Test
    void aLogIsAlsoSentOverWebSocket() throws Exception {
        var client = ChannelClient.open(gateway, PODS + "web/log", "base64.binary.k8s.io");

        assertThat(client.awaitEnd().texts()).isEqualTo(" b25lCnR3bwo= ");
    }

    @Test
    void aCommandHasItsOutputsAndItsStatusOnTheirChannels() throws Exception {
        String target = PODS + "web/exec?command=check&command=..&stdout=true&stderr=true";

        var client = ChannelClient.open(gateway, target, V4).awaitEnd();

        assertThat(List.of(client.on(1), client.on(2))).containsExactly("out", "err");
        assertThat(client.on(3)).contains("{\"reason\":\"ExitCode\",\"message\":\"7\"}");
    }

    @Test
    void channelsMayBeInBase64() throws Exception {
        String target = PODS + "web/exec?command=hostname&stdout=true";

        var client = ChannelClient.open(gateway, target, "base64.channel.k8s.io");

        assertThat(client.awaitEnd().texts()).isEqualTo("1 1d2ViCg== ");
    }

    @Test
    void aClientThatDoesNotReadIsStoppedFromWriting() throws Exception {
        var client = ChannelClient.open(gateway, PODS + "web" + CAT, V5);
        client.setReading(false);
        String piece = "x".repeat(256 * 1024);
        int pieces = 0;
        CompletableFuture<?> sent;
        do {
            assertThat(++pieces).as("pieces that the gateway has taken").isLessThan(256);
            sent = client.send(0, piece);
        } while (sent.thenApply(_ -> true)
                .completeOnTimeout(false, 300, TimeUnit.MILLISECONDS)
                .get());

        client.setReading(true);
        sent.join();
        client.send(CLOSE, "\0").join();

        assertThat(client.awaitEnd().on(1).length()).isEqualTo(pieces * piece.length());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"exec?command=true&stdout=1", "attach?stdout=1", "portforward?ports=80"})
    void aWebSocketNeedsThePermissionToCreate(String target) {
        assertThat(ChannelClient.refusal(gateway, PODS + "web/" + target, "reader", V4))
                .startsWith("403")
                .contains("cannot create resource");
    }

    @Test
    void anUnknownSubprotocolIsRefused() {
        assertThat(ChannelClient.refusal(gateway, PODS + "web" + CAT, "admin", "v9.channel.k8s.io"))
                .contains("unable to negotiate protocol");
    }

    @Test
    void admissionMayChangeOrRefuseAConnection() throws Exception {
        String target = PODS + "web/exec?command=echo&stdout=true";
        gateway.admission =
                request ->
                        request.object()
                                .withArrayProperty("command")
                                .add(request.operation() + " " + request.kind().kind());
        assertThat(ChannelClient.open(gateway, target, V4).awaitEnd().on(1))
                .isEqualTo("CONNECT PodExecOptions\n");

        gateway.admission =
                request -> {
                    throw ApiErrors.badRequest("not " + request.subresource());
                };
        assertThat(ChannelClient.refusal(gateway, target, "admin", V4)).contains("not exec");
        assertThat(gateway.get(PODS + "web/proxy/")).isEqualTo("400 not proxy");
    }

    @Test
    void admissionSeesThePathThatTheTargetOfAProxyGets() throws Exception {
        gateway.admission =
                request -> {
                    throw ApiErrors.badRequest(request.object().path("path").asText());
                };

        assertThat(gateway.get(PODS + "web/proxy/.//a%2F./b;c/?path=/d")).isEqualTo("400 /a/b;c/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"watch", "proxy"})
    void aVerbInThePathReachesNoKubelet(String verb) throws Exception {
        assertThat(gateway.get("/api/v1/" + verb + "/namespaces/default/pods/real/log"))
                .startsWith("404");
        assertThat(kubelet.requests).isEmpty();
    }

    @Test
    void eachForwardedPortHasAChannelForDataAndOneForErrors() throws Exception {
        var client = ChannelClient.open(gateway, PODS + "web/portforward?ports=80,81", V4);

        client.send(0, REQUEST).join();

        assertThat(client.awaitEnd().on(0)).startsWith("P\0HTTP/1.1 200 OK").endsWith("home");
        assertThat(client.on(3))
                .isEqualTo("Q\0error forwarding port 81 to pod web: connection refused");
    }

    @Test
    void aForwardedPortMayLeadToAProgramOnThisMachine() throws Exception {
        try (var program = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = (InetSocketAddress) program.getLocalSocketAddress();
            gateway.programs.put(82, new ServiceBackend.LocalProgram(address, true));
            var client = ChannelClient.open(gateway, PODS + "web/portforward?ports=82", V4);
            client.send(0, "ping").join();
            try (var accepted = program.accept()) {
                accepted.getOutputStream().write(accepted.getInputStream().readNBytes(4));
            }
            assertThat(client.awaitEnd().on(0)).isEqualTo("R\0ping");
        }
    }

    @Test
    void aServiceProxyUsesOnlyAddressesOfPods() throws Exception {
        String endpoints =
                """
                metadata: {name: %s}
                subsets: [{addresses: [{ip: 192.0.2.1, targetRef: {name: %s, namespace: default}}],
                  ports: [{name: http, port: 80}]}]
                """;
        gateway.create(
                "pods",
                """
                metadata: {name: backend}
                spec: {nodeName: sim, containers: [{name: main, image: web}]}
                status:
                  podIPs: [{ip: 192.0.2.1}]
                  containerStatuses: [{name: main, state: {running: {}}}]
                """);
        gateway.create("services", "{metadata: {name: a}, spec: {ports: [{name: http, port: 8}]}}");
        gateway.create("endpoints", endpoints.formatted("a", "backend"));
        gateway.create("endpoints", endpoints.formatted("b", "web"));
        String services = "/api/v1/namespaces/default/services/";

        assertThat(gateway.get(services + "a:8/proxy/")).isEqualTo("200 Hello from backend\n");
        assertThat(gateway.get(services + "a:9/proxy/")).startsWith("503 no service port 9 found");
        assertThat(gateway.get(services + "b:http/proxy/"))
                .startsWith("503 no endpoints available");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void kubectlCopiesInBothDirections(boolean webSockets) throws Exception {
        byte[] content = new byte[300_000];
        new Random(1).nextBytes(content);
        String name = "n".repeat(120);
        Files.write(Files.createDirectories(folder.resolve("in")).resolve(name), content);
        String remote = "web:/tmp/" + webSockets;

        assertThat(outcome(gateway.kubectl(webSockets, "cp", "in", remote))).isEqualTo("0 ");
        assertThat(outcome(gateway.kubectl(webSockets, "cp", remote, "out" + webSockets)))
                .isEqualTo("0 ");

        assertThat(folder.resolve("out" + webSockets).resolve(name)).hasBinaryContent(content);
    }

    @Test
    void kubectlGetsTheExitCodeThroughSpdy() throws Exception {
        assertThat(outcome(gateway.kubectl(false, "exec", "web", "--", "check", "it")))
                .startsWith("7 ");
    }

    private static String outcome(Process process) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + " " + output;
    }

    @ParameterizedTest
    @CsvSource({
        "true, web, home",
        "false, web, home",
        "true, real, port 80",
        "false, real, port 80"
    })
    void kubectlForwardsAPort(boolean webSockets, String pod, String answer) throws Exception {
        Process kubectl =
                gateway.kubectl(webSockets, "port-forward", "--address=127.0.0.1", pod, ":80");
        try (BufferedReader output = kubectl.inputReader()) {
            String line = output.readLine();
            assertThat(line).startsWith("Forwarding from 127.0.0.1:");
            var request = HttpRequest.newBuilder(URI.create("http://" + line.split(" ")[2] + "/"));

            assertThat(gateway.send(request).body()).isEqualTo(answer);
        } finally {
            kubectl.destroyForcibly();
        }
    }
}
