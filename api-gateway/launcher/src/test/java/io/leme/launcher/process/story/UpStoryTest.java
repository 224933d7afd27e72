package io.leme.launcher.process.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.client.LemeClient;
import io.leme.client.config.Timing;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchEvent;
import io.leme.common.lifecycle.Closer;
import io.leme.launcher.cli.InProcessCluster;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.testbed.cluster.ServerPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The first minutes of a user: `leme up`, and put, get and watch over REST and gRPC. The command
/// runs in this JVM, which shares its classes with the other story.
@Tag("story")
class UpStoryTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DATA = "\"data\":{\"text\":\"hello\"}";
    private static final Duration BOUND = Duration.ofMinutes(4);
    private static final int GATEWAY_PORT = ServerPorts.next();
    private static final int CLIENT_PORT = ServerPorts.next();
    private static final int PEER_PORT = ServerPorts.next();
    @AutoClose private static final Closer CLOSER = new Closer();

    @TempDir static Path data;
    private static RawClient rest;

    @BeforeAll
    static void start() throws Exception {
        var up =
                new InProcessCluster(
                        data,
                        "--gateway-port=" + GATEWAY_PORT,
                        "--client-port=" + CLIENT_PORT,
                        "--peer-port=" + PEER_PORT);
        rest = CLOSER.add(up).client();
    }

    @Test
    void anObjectThatIsPutOverRestIsReadAndWatchedOverRestAndGrpc() throws Exception {
        var key = ByteSequence.utf8("/registry/configmaps/default/greeting");
        try (LemeClient store = storeAs("admin")) {
            BlockingQueue<WatchEvent> events = watch(store, key);
            URI watch =
                    URI.create(rest.url() + MAPS + "?watch=1&fieldSelector=metadata.name=greeting");
            var lines =
                    rest.http().send(HttpRequest.newBuilder(watch).build(), BodyHandlers.ofLines());

            String object = "{\"metadata\":{\"name\":\"greeting\"}," + DATA + "}";
            rest.create(MAPS, object);
            KeyValue stored = store.kv().get(key).first().orElseThrow();
            String version = "\"resourceVersion\":\"" + stored.modRevision() + "\"";
            assertThat(stored.value().toUtf8()).contains(DATA);
            assertThat(events.take().kv()).isEqualTo(stored);
            assertThat(rest.send("GET", MAPS + "/greeting", "", "Accept", "*/*").body())
                    .contains(DATA, version);
            assertThat(lines.body().findFirst().orElseThrow())
                    .contains("\"type\":\"ADDED\"", DATA, version);
        }
    }

    @Test
    void aKeyIsPutOverGrpcOnlyWithTheCertificateOfTheGateway() throws Exception {
        var key = ByteSequence.utf8("colour");
        var red = ByteSequence.utf8("red");
        try (LemeClient admin = storeAs("admin");
                LemeClient gateway = storeAs("gateway")) {
            BlockingQueue<WatchEvent> events = watch(admin, key);

            assertThatThrownBy(() -> admin.kv().put(key, ByteSequence.utf8("blue")))
                    .hasMessageContaining("permission denied");
            gateway.kv().put(key, red);

            assertThat(admin.kv().get(key).first()).map(KeyValue::value).hasValue(red);
            assertThat(events.take().kv().value()).isEqualTo(red);
        }
    }

    @Test
    void everyPortTellsAClientThatHasLeftOutHttps() throws Exception {
        try (HttpClient plain = HttpClient.newHttpClient()) {
            for (int port : List.of(GATEWAY_PORT, CLIENT_PORT, PEER_PORT)) {
                URI url = URI.create("http://127.0.0.1:" + port + "/version");

                var response =
                        plain.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());

                assertThat(response.statusCode()).isEqualTo(400);
                assertThat(response.body())
                        .isEqualTo("Client sent an HTTP request to an HTTPS server.\n");
            }
        }
    }

    private static BlockingQueue<WatchEvent> watch(LemeClient store, ByteSequence key)
            throws Exception {
        var events = new LinkedBlockingQueue<WatchEvent>();
        store.watches().watch(KeyRange.single(key), events::add).created().get();
        return events;
    }

    private static LemeClient storeAs(String name) {
        return LemeClient.builder()
                .endpoints("https://127.0.0.1:" + CLIENT_PORT)
                .tls(KeyFolders.tls(data.resolve("pki"), name))
                .timing(new Timing(BOUND, BOUND, BOUND, BOUND))
                .build();
    }
}
