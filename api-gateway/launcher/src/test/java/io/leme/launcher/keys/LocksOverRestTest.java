package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("server")
class LocksOverRestTest {
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    private String namespace;
    private String keys;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder);
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
        keys = "/kv/" + namespace + "/";
    }

    @Test
    void eachHolderOfALockHasAGreaterToken() throws Exception {
        String lock = "/locks/" + namespace + "/job";
        JsonNode first = json(cluster.admin("POST", lock + "?ttl=1h", "first"));
        assertThat(code("POST", lock + "?ttl=1h")).isEqualTo(409);
        var waiting = post(lock + "?ttl=1h&wait=10m");
        assertEventually(() -> assertThat(cluster.get(keys).path("items")).hasSize(2));
        assertThat(cluster.get(lock).path("value").asText()).isEqualTo("first");
        assertThat(waiting).isNotDone();

        json(cluster.admin("DELETE", lock + "?lease=" + first.path("lease").asText(), ""));

        assertThat(json(waiting.get()).path("token").asLong())
                .isGreaterThan(first.path("token").asLong());
        assertThat(cluster.get("/leases/" + namespace).path("items")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void aClientThatGivesUpLeavesTheQueueOfALock(HttpClient.Version version) throws Exception {
        String lock = "/locks/" + namespace + "/job?ttl=1h&wait=10m";
        json(cluster.admin("POST", lock, ""));
        var request =
                cluster.request(KeyCluster.ROOT, lock)
                        .version(version)
                        .POST(HttpRequest.BodyPublishers.noBody());
        var waiting =
                cluster.http().sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        assertEventually(() -> assertThat(cluster.get(keys).path("items")).hasSize(2));

        waiting.cancel(true);

        assertEventually(
                () -> assertThat(cluster.get("/leases/" + namespace).path("items")).hasSize(1));
        assertThat(cluster.get(keys).path("items")).hasSize(1);
    }

    @Test
    void aClientThatHasClosedItsConnectionDoesNotGetTheLock() throws Exception {
        String lock = "/locks/" + namespace + "/job";
        String holder = json(cluster.admin("POST", lock + "?ttl=1h", "")).path("lease").asText();
        try (var socket = cluster.postRaw(lock + "?ttl=1h&wait=10m", "")) {
            assertEventually(() -> assertThat(cluster.get(keys).path("items")).hasSize(2));
            socket.shutdownOutput();
            // The gateway has noticed when it closes its side.
            assertThat(socket.getInputStream().read()).isNegative();
        }

        json(cluster.admin("DELETE", lock + "?lease=" + holder, ""));

        assertEventually(() -> assertThat(cluster.get(keys).path("items")).isEmpty());
    }

    @Test
    void aWaiterIsToldThatAnotherCallOfItsLeaseHasTakenItsKeyAlong() throws Exception {
        String lock = "/locks/" + namespace + "/job";
        json(cluster.admin("POST", lock + "?ttl=1h", ""));
        String lease =
                json(cluster.admin("POST", "/leases/" + namespace + "?ttl=1h", ""))
                        .path("lease")
                        .asText();
        var patient = post(lock + "?wait=10m&lease=" + lease);
        assertEventually(() -> assertThat(cluster.get(keys).path("items")).hasSize(2));

        assertThat(code("POST", lock + "?wait=10ms&lease=" + lease)).isEqualTo(409);

        assertThat(patient.get().statusCode()).isEqualTo(409);
        assertThat(patient.get().body()).contains("another call of the same lease");
    }

    @Test
    void aLockWhoseLeaseCannotBeRenewedMayBeHeld() throws Exception {
        try (var proxy = new RefusingProxy(cluster.endpoint(), "LeaseKeepAlive");
                var gateway = cluster.gatewayOn("http://127.0.0.1:" + proxy.port())) {
            String lease =
                    json(cluster.admin("POST", "/leases/" + namespace + "?ttl=1h", ""))
                            .path("lease")
                            .asText();
            String lock = "/locks/" + namespace + "/job";

            var reply = gateway.send("POST", lock + "?lease=" + lease, "");

            assertThat(reply.statusCode()).isEqualTo(504);
            assertThat(cluster.get(lock).path("lease").asText()).isEqualTo(lease);
        }
    }

    @Test
    void aHolderThatAsksAgainKeepsItsTokenAndGetsTheValue() throws Exception {
        String lock = "/locks/" + namespace + "/job";
        JsonNode first = json(cluster.admin("POST", lock + "?ttl=1h", "first"));

        String again = lock + "?lease=" + first.path("lease").asText();
        assertThat(json(cluster.admin("POST", again, "second")).path("token"))
                .isEqualTo(first.path("token"));
        assertThat(cluster.get(lock).path("value").asText()).isEqualTo("second");
    }

    @Test
    void askingForALockLeavesAWaiterOfTheSameLeaseInTheQueue() throws Exception {
        String lock = "/locks/" + namespace + "/job";
        String holder = json(cluster.admin("POST", lock + "?ttl=1h", "")).path("lease").asText();
        String own =
                lock
                        + "?lease="
                        + json(cluster.admin("POST", "/leases/" + namespace + "?ttl=1h", ""))
                                .path("lease")
                                .asText();
        var waiting = post(own + "&wait=10m");
        assertEventually(() -> assertThat(cluster.get(keys).path("items")).hasSize(2));

        assertThat(code("POST", own)).isEqualTo(409);

        json(cluster.admin("DELETE", lock + "?lease=" + holder, ""));
        assertThat(waiting.get().statusCode()).isEqualTo(200);
    }

    private static CompletableFuture<HttpResponse<String>> post(String path) {
        return cluster.http()
                .sendAsync(
                        cluster.request(KeyCluster.ROOT, path)
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static int code(String method, String path, String... headers) throws Exception {
        return cluster.admin(method, path, "", headers).statusCode();
    }
}
