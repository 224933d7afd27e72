package io.leme.launcher.cli;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import io.leme.client.watch.WatchBatch;
import io.leme.client.watch.WatchListener;
import io.leme.client.watch.WatchRequest;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.ServerPorts;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A gateway and a Java client keep running while their store is away.
@Tag("server")
class RestoredStoreTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String ENDED = "the stream has ended";

    private final String endpoint = "http://127.0.0.1:" + ServerPorts.next();
    private final List<String> objectEvents = new CopyOnWriteArrayList<>();
    private final List<String> keyEvents = new CopyOnWriteArrayList<>();
    private final List<Object> clientEvents = new CopyOnWriteArrayList<>();

    @TempDir Path folder;
    private TestStore store;
    private ConfiguredGateway gateway;
    private LemeClient client;
    private long lateVersion;

    /// The image is taken before a config map, a key and a plain key of the store are written.
    @BeforeEach
    void writeAfterAnImage() throws Exception {
        startStore("store");
        gateway = new ConfiguredGateway(folder.resolve("gateway"), endpoint);
        create("kept");
        store.close();
        DataDirectory.copy(folder.resolve("store"), folder.resolve("image"));
        startStore("store");
        assertEventually(() -> assertThat(gateway.get(MAPS).statusCode()).isEqualTo(200));

        client = LemeClient.builder().endpoints(endpoint).build();
        client.watches()
                .watch(WatchRequest.of(KeyRange.single(utf8("plain"))), new Recorder())
                .created()
                .join();
        watch(MAPS + "?watch=1", objectEvents);
        watch("/kv/default/?watch=1", keyEvents);
        fill(store, 20);
        writeAndAwait("late");
        lateVersion =
                store.client()
                        .kv()
                        .get(utf8("/registry/configmaps/default/late"))
                        .first()
                        .orElseThrow()
                        .modRevision();
    }

    @AfterEach
    void stop() {
        client.close();
        gateway.close();
        store.close();
    }

    @Test
    void aRestartEndsNoWatch() throws Exception {
        store.close();
        startStore("store");
        assertEventually(() -> assertThat(gateway.get(MAPS).statusCode()).isEqualTo(200));

        writeAndAwait("later");

        assertThat(objectEvents).doesNotContain(ENDED);
        assertThat(keyEvents).doesNotContain(ENDED);
    }

    @ParameterizedTest(name = "after {0} writes that nobody saw")
    @ValueSource(ints = {0, 500})
    void allAreToldOfAnOlderImage(int writes) throws Exception {
        try (var elsewhere = new TestStore(folder.resolve("image"))) {
            fill(elsewhere, writes);
        }
        // Only now, because a long outage would end the watches in another way.
        store.close();
        startStore("image");

        assertEventually(() -> {
            assertThat(clientEvents).last().isEqualTo(ErrorReason.FUTURE_REVISION);
            assertThat(objectEvents).anyMatch(line -> line.contains("\"code\":410"));
            assertThat(keyEvents).anyMatch(line -> line.contains("list the keys again"));
            assertThat(gateway.get("/readyz").statusCode()).isEqualTo(200);
        });
        assertThat(
                        gateway.get(
                                        MAPS
                                                + "?watch=1&timeoutSeconds=5&resourceVersion="
                                                + lateVersion)
                                .body())
                .contains("\"code\":410");
        assertThat(gateway.get("/kv/default/?watch=1&from=1000000").statusCode()).isEqualTo(410);
        create("new");
        assertThat(gateway.get(MAPS).body())
                .contains("\"kept\"", "\"new\"")
                .doesNotContain("\"late\"");
        assertThat(gateway.get("/kv/default/late").statusCode()).isEqualTo(404);
    }

    @Test
    @Tag("slow")
    void aLongOutageEndsWatchesAndRefusesNewOnes() throws Exception {
        store.close();
        assertEventually(() -> {
            assertThat(objectEvents).contains(ENDED);
            assertThat(keyEvents).contains(ENDED);
        });
        assertThat(gateway.get(MAPS + "?watch=1&resourceVersion=0").statusCode()).isEqualTo(503);

        startStore("store");

        assertEventually(() ->
                assertThat(gateway.get(MAPS + "?watch=1&timeoutSeconds=1").body())
                        .contains("\"late\""));
    }

    @Test
    @Tag("slow")
    void aWatchOfKeysIsNotResumedAfterALongOutageAndARestore() throws Exception {
        store.close();
        assertEventually(() -> assertThat(keyEvents).contains(ENDED));
        startStore("image");
        assertEventually(() -> assertThat(gateway.get(MAPS).statusCode()).isEqualTo(200));

        String watch = "/kv/default/?watch=1&from=" + (lateVersion + 1);
        assertEventually(() -> assertThat(gateway.get(watch).statusCode()).isEqualTo(410));
    }

    private void writeAndAwait(String name) throws Exception {
        create(name);
        assertThat(gateway.send("PUT", "/kv/default/" + name, "v").statusCode()).isEqualTo(200);
        store.client().kv().put(utf8("plain"), utf8(name));
        assertEventually(() -> {
            assertThat(objectEvents).anyMatch(line -> line.contains('"' + name + '"'));
            assertThat(keyEvents).anyMatch(line -> line.contains('"' + name + '"'));
            assertThat(clientEvents).contains(name);
        });
    }

    private void create(String name) throws Exception {
        gateway.create(MAPS, "{\"metadata\":{\"name\":\"%s\"}}".formatted(name));
    }

    private static void fill(TestStore store, int writes) {
        for (int i = 0; i < writes; i++) {
            store.client().kv().put(utf8("filler"), utf8("v"));
        }
    }

    private void startStore(String directory) throws Exception {
        store = new TestStore(folder.resolve(directory), "--listen-client-urls=" + endpoint);
    }

    private void watch(String path, List<String> events) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(gateway.url() + path)).build();
        Stream<String> lines = gateway.client().http().send(request, BodyHandlers.ofLines()).body();
        Thread.startVirtualThread(() -> {
            lines.forEach(events::add);
            events.add(ENDED);
        });
    }

    private final class Recorder implements WatchListener {
        @Override
        public void onEvents(WatchBatch batch) {
            batch.events().forEach(event -> clientEvents.add(event.kv().value().toUtf8()));
        }

        @Override
        public void onCompacted(long compactRevision) {
            clientEvents.add(ErrorReason.COMPACTED);
        }

        @Override
        public void onError(StoreException error) {
            clientEvents.add(error.reason());
        }
    }
}
