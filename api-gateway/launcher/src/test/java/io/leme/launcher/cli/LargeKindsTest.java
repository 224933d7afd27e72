package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.history.store.MetricsPage;
import io.leme.machinery.codec.JsonText;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gateways that read all kinds from a real store and their indexes.
@Tag("server")
class LargeKindsTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String RED = "/api/v1/configmaps?labelSelector=color%3Dred";

    private final String endpoint = "http://127.0.0.1:" + ServerPorts.next();
    private final AtomicReferenceArray<ConfiguredGateway> gateways = new AtomicReferenceArray<>(2);

    @TempDir Path folder;
    private TestStore store;

    @BeforeEach
    void start() throws Exception {
        startStore("store");
        restart(0);
    }

    @AfterEach
    void stop() {
        stop(0);
        stop(1);
        store.close();
    }

    @Test
    void aRollingRestartCostsInformersNoList() throws Exception {
        restart(1);
        String listed =
                JsonText.parseStored(
                                gateways.get(0).get(RED).body().getBytes(StandardCharsets.UTF_8))
                        .at("/metadata/resourceVersion")
                        .asText();
        List<Informer> informers =
                IntStream.range(0, 100).mapToObj(i -> new Informer(i, listed)).toList();
        List<String> written = new CopyOnWriteArrayList<>();
        var writing = new AtomicBoolean(true);
        Thread writer =
                Thread.startVirtualThread(() -> {
                    for (int i = 0; writing.get(); i++) {
                        put("m" + i, "red", "");
                        written.add("ADDED m" + i);
                        int seen = i + 1;
                        eventually(() -> informers.getFirst().events.size() >= seen - 3);
                    }
                });

        for (int i : List.of(0, 1, 0)) {
            int before = written.size();
            restart(i);
            eventually(() -> written.size() > before + 5);
        }
        writing.set(false);
        writer.join();

        assertEventually(() ->
                assertThat(informers)
                        .allSatisfy(each -> assertThat(each.events).isEqualTo(written)));
        informers.forEach(each -> each.thread.interrupt());
    }

    /// The image has the same number of objects and the same last change, so only the lineage
    /// tells.
    @Test
    void anIndexOfAnotherHistoryIsNotContinued() throws Exception {
        put("a", "blue", "");
        stop(0);
        store.close();
        DataDirectory.copy(folder.resolve("store"), folder.resolve("image"));
        startStore("store");
        put("a", "green", "");
        put("last", "blue", "");
        restart(0);
        assertThat(gateways.get(0).get(RED).body()).contains("\"items\":[]");
        stop(0);
        store.close();

        startStore("image");
        put("a", "red", "");
        put("last", "blue", "");
        IntStream.range(0, 500).forEach(_ -> store.client().kv().put(utf8("filler"), utf8("v")));
        restart(0);

        assertThat(gateways.get(0).get(RED).body()).contains("\"name\":\"a\"");
    }

    @Test
    void aListWithoutALimitHasAllItsPages() throws Exception {
        IntStream.range(0, 40).forEach(i -> put("m" + i, "red", "x".repeat(500_000)));

        for (String path : List.of(RED, MAPS + "?resourceVersion=0")) {
            JsonNode list =
                    JsonText.parseStored(
                            gateways.get(0).get(path).body().getBytes(StandardCharsets.UTF_8));
            assertThat(list.findValuesAsText("color")).hasSize(40);
            assertThat(list.path("metadata").has("continue")).isFalse();
        }
    }

    @Test
    void topShowsTheLargestNamespaces() throws Exception {
        put("large", "red", "x".repeat(500_000));
        assertThat(gateways.get(0).get(RED).statusCode()).isEqualTo(200);

        String top = gateways.get(0).get("/apis/history.leme.io/v1alpha1/stores/main/top").body();

        assertThat(top)
                .containsPattern("\"namespaces\":\\[\\{\"name\":\"default\",\"bytes\":50\\d{4}}");
        assertThat(gateways.get(0).get("/metrics").body())
                .contains(MetricsPage.INDEXED + "{resource=\"configmaps\"} 1");
    }

    private void put(String name, String color, String data) {
        String json =
                """
                {"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"%s",\
                "namespace":"default","labels":{"color":"%s"}},"data":{"k":"%s"}}\
                """
                        .formatted(name, color, data);
        store.client().kv().put(utf8("/registry/configmaps/default/" + name), utf8(json));
    }

    private void startStore(String directory) throws Exception {
        store = new TestStore(folder.resolve(directory), "--listen-client-urls=" + endpoint);
    }

    private void restart(int number) throws Exception {
        stop(number);
        gateways.set(
                number,
                new ConfiguredGateway(
                        folder.resolve("g" + number),
                        endpoint,
                        "--watch-cache=false",
                        "--history-retention=1h"));
    }

    private void stop(int number) {
        Optional.ofNullable(gateways.getAndSet(number, null)).ifPresent(ConfiguredGateway::close);
    }

    /// Resumes its watch on the next gateway whenever it ends, and never lists again.
    private final class Informer {
        final List<String> events = new CopyOnWriteArrayList<>();
        final Thread thread;
        private String version;

        Informer(int number, String listed) {
            version = listed;
            thread =
                    Thread.startVirtualThread(() -> {
                        for (int turn = number; !Thread.currentThread().isInterrupted(); turn++) {
                            Optional.ofNullable(gateways.get(turn % 2)).ifPresent(this::watch);
                            LockSupport.parkNanos(10_000_000);
                        }
                    });
        }

        private void watch(ConfiguredGateway gateway) {
            var request =
                    HttpRequest.newBuilder(
                            URI.create(
                                    gateway.url() + RED + "&watch=1&resourceVersion=" + version));
            try (Stream<String> lines =
                    gateway.client().http().send(request.build(), BodyHandlers.ofLines()).body()) {
                for (String line : (Iterable<String>) lines::iterator) {
                    receive(JsonText.parseStored(line.getBytes(StandardCharsets.UTF_8)));
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (Exception broken) {
                // The gateway is going down.
            }
        }

        private void receive(JsonNode event) {
            if (event.has("type")) {
                events.add(
                        event.path("type").asText()
                                + " "
                                + event.at("/object/metadata/name").asText());
                version = event.at("/object/metadata/resourceVersion").asText(version);
            }
        }
    }
}
