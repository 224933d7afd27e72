package io.leme.launcher.cluster;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.cluster.StreamingGateway.PODS;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.process.KeyFolders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that the gateway passes to a kubelet or a pod on loopback.
@Tag("slow")
class KubeletConnectionsTest extends StreamingFixture {
    @Test
    void aKubeletSeesTheCertificateOfTheGatewayAndNothingOfTheCaller() throws Exception {
        assertThat(gateway.get(PODS + "real/log?follow=1&tailLines=2"))
                .isEqualTo("200 from the kubelet");

        assertThat(kubelet.lastLine())
                .isEqualTo("GET /containerLogs/default/real/main?follow=true&tailLines=2");
        assertThat(certificateNames()).containsExactly("CN=the-gateway");
        assertThat(kubelet.requests.getLast().header("authorization")).isEmpty();
    }

    private static List<String> certificateNames() {
        return kubelet.requests.getLast().credentials().certificates().stream()
                .map(each -> each.getSubjectX500Principal().getName())
                .toList();
    }

    @Test
    void theErrorsOfAKubeletReachTheClient() throws Exception {
        gateway.createPod("waiting", "real", "{}");

        assertThat(gateway.get(PODS + "waiting/log")).isEqualTo("400 it is waiting to start");
        assertThat(ChannelClient.refusal(gateway, PODS + "waiting" + CAT, "admin", V5))
                .isEqualTo("400 it is waiting to start");
    }

    @Test
    void aKubeletOfAnotherAuthorityIsRefusedUnlessTheClientWaivesTheCheck() throws Exception {
        var keys = KeyFolders.open(folder.resolve("other"));
        try (var other = new KubeletMock(keys)) {
            createNode("other", other.port(), "");
            gateway.createPod("other", "other", "{}");

            assertThat(gateway.get(PODS + "other/log")).startsWith("500").contains("SSLHandshake");
            assertThat(gateway.get(PODS + "other/log?insecureSkipTLSVerifyBackend=true"))
                    .startsWith("200");
        }
    }

    @ParameterizedTest
    @CsvSource({"old, '', POST", "new, ExtendWebSocketsToKubelet, GET"})
    void version5IsTranslatedOnlyForAKubeletThatLacksIt(String name, String feature, String method)
            throws Exception {
        createNode(name, kubelet.port(), feature);
        gateway.createPod(name, name, "{}");
        var client = ChannelClient.open(gateway, PODS + name + CAT, V5);

        client.send(0, "hello").join();
        client.send(CLOSE, "\0").join();

        assertThat(client.awaitEnd().on(1)).isEqualTo("hello");
        assertThat(client.on(3)).contains("exit code 3");
        assertThat(kubelet.lastLine())
                .isEqualTo(
                        method + " /exec/default/" + name + "/main?command=cat&input=1&output=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {V4, V5})
    void aClientThatDisconnectsEndsItsCommandAtTheKubelet(String subprotocol) {
        var client = ChannelClient.open(gateway, PODS + "real" + CAT, subprotocol);
        eventually(() -> kubelet.runningCommands.get() == 1);

        client.abort();

        eventually(() -> kubelet.runningCommands.get() == 0);
    }

    @Test
    void aTokenAmongTheSubprotocolsDoesNotReachTheKubelet() throws Exception {
        String token = "base64url.bearer.authorization.k8s.io.YWRtaW4";
        var client =
                ChannelClient.open(gateway, PODS + "real/portforward?ports=9", "admin", token, V4);

        client.send(0, REQUEST).join();

        assertThat(client.awaitEnd().on(0)).endsWith("port 9");
        assertThat(kubelet.requests.getLast().headers("sec-websocket-protocol"))
                .containsExactly(V4);
    }

    @Test
    void proxiesRefuseLoopback() throws Exception {
        String ofPod = PODS + "https:real:" + kubelet.port() + "/proxy/";

        assertThat(gateway.get("/api/v1/nodes/real/proxy/")).isEqualTo("400 address not allowed");
        assertThat(gateway.get(ofPod)).isEqualTo("400 address not allowed");
        assertThat(kubelet.requests).isEmpty();
    }

    @Test
    void aPodProxyPassesARequestWithoutAnyCredentials() throws Exception {
        gateway.proxiesToLoopback = true;
        String proxy = PODS + "https:real:" + kubelet.port() + "/proxy";

        HttpResponse<String> response =
                gateway.send(
                        gateway.request(proxy + "/a%20b/100%25?x=%26&y")
                                .header("impersonate-user", "admin")
                                .header("x-own", "kept")
                                .PUT(HttpRequest.BodyPublishers.ofString(", with a body")));

        assertThat(response.body()).isEqualTo("from the kubelet, with a body");
        assertThat(kubelet.lastLine()).isEqualTo("PUT /a b/100%?x=%26&y");
        assertThat(kubelet.requests.getLast().headerNames().get())
                .contains("x-own")
                .doesNotContain("authorization", "impersonate-user");
        assertThat(certificateNames()).isEmpty();
        assertThat(gateway.send(gateway.request(proxy + "/moved")).headers().firstValue("location"))
                .contains(proxy + "/new");
    }

    @Test
    void theLinksOfAPageToItsOwnServerLeadThroughTheProxy() throws Exception {
        gateway.proxiesToLoopback = true;
        String proxy = PODS + "https:real:" + kubelet.port() + "/proxy";

        assertThat(gateway.get(proxy + "/page"))
                .isEqualTo("200 <a href=" + proxy + "/a><a href=b><a href=//other/c>");
    }

    @Test
    void aNodeProxyReachesTheKubeletAsTheGateway() throws Exception {
        gateway.proxiesToLoopback = true;

        assertThat(gateway.get("/api/v1/nodes/real/proxy/metrics"))
                .isEqualTo("200 from the kubelet");
        assertThat(certificateNames()).containsExactly("CN=the-gateway");
        assertThat(gateway.get("/api/v1/nodes/sim/proxy/healthz")).isEqualTo("200 ok");
    }
}
