package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.launcher.keys.KeyCluster.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.leme.client.kv.ByteSequence;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LinkProxy;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A gateway that loses its store or stops, beside one that works.
@Tag("server")
class KeysInAnOutageTest {
    private static final String EXECUTING = "apiserver_flowcontrol_current_executing_requests";
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    @AutoClose private LinkProxy proxy;
    @AutoClose private ConfiguredGateway gateway;
    private final Link link = new Link();
    private final AtomicBoolean reachable = new AtomicBoolean(true);
    private final AtomicInteger refusedConnections = new AtomicInteger();
    private String namespace;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder);
    }

    @BeforeEach
    void startGateway() throws Exception {
        namespace = cluster.newNamespace();
        proxy = new LinkProxy();
        proxy.forwardTo(
                URI.create(cluster.endpoint()).getPort(),
                _ -> {
                    refusedConnections.addAndGet(reachable.get() ? 0 : 1);
                    return Optional.of(new LinkProxy.Route(link, link))
                            .filter(_ -> reachable.get());
                });
        // Allows stale roles, because requests would otherwise be refused before the store.
        gateway =
                cluster.gatewayOn(
                        "http://127.0.0.1:" + proxy.port(),
                        "--max-rule-age=0",
                        "--request-timeout=1m");
        json(gateway.send("PUT", "/kv/" + namespace + "/first", ""));
    }

    @Test
    void writesThatHaveNotBeenSentEndWithTheirCalls() throws Exception {
        var caller = new KnownCaller(channel()).introduced();
        var kv = KVGrpc.newFutureStub(caller.channel());
        loseStore();

        var overRest = send("PUT", "/kv/" + namespace + "/old");
        var overHttp1 =
                cluster.postRaw(
                        gateway,
                        "/txn/" + namespace,
                        "{\"then\": [{\"put\": {\"key\": \"old\", \"value\": \"\"}}]}");
        awaitRequests(2);
        var abandoned =
                IntStream.range(0, 200)
                        .mapToObj(
                                i -> kv.withDeadlineAfter(1, TimeUnit.SECONDS).put(put("old" + i)))
                        .toList();
        abandoned.forEach(each -> assertThatThrownBy(each::get).hasMessageContaining("Exception"));
        overRest.cancel(true);
        overHttp1.close();
        // Its response shows that the gateway has read all that was sent before it.
        assertThatThrownBy(() -> caller.kv().compact(CompactionRequest.getDefaultInstance()))
                .hasMessageStartingWith("PERMISSION_DENIED");
        awaitRequests(0);
        var waiting = IntStream.range(0, 20).mapToObj(i -> kv.put(put("new" + i))).toList();
        reachable.set(true);

        for (var each : waiting) {
            each.get();
        }
        // It waits for the requests that are still under way.
        gateway.close();
        assertThat(cluster.get("/kv/" + namespace + "/?prefix=old").path("items")).isEmpty();
    }

    @Test
    void aWaiterThatLeavesLateDoesNotFreeTheLockThatItsRetryHolds() throws Exception {
        String holder = lock();
        String client = lock();
        json(cluster.admin("POST", holder, ""));
        var attempt = send("POST", client + "&wait=10m");
        awaitQueue(2);
        link.cut();
        attempt.cancel(true);
        eventually(link::holdsBytes);

        json(cluster.admin("DELETE", holder, ""));
        json(cluster.admin("POST", client, ""));
        link.heal();

        assertThat(gateway.send("POST", lock() + "&wait=2s", "").statusCode()).isEqualTo(409);
    }

    @Test
    void waitersLeaveTheirQueueAndWatchersCanResume() throws Exception {
        json(cluster.admin("POST", lock(), ""));
        var waiter = send("POST", lock() + "&wait=2s");
        awaitQueue(2);

        loseStore();
        var watch = WatchGrpc.newBlockingV2Stub(channel()).watch();
        var strict = WatchGrpc.newBlockingV2Stub(channel("hasleader", "true")).watch();
        var create =
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(put("a").getKey()))
                        .build();
        watch.write(create);
        strict.write(create);
        HttpResponse<String> events =
                gateway.client()
                        .get("/kv/" + namespace + "/a?watch=1", "Accept", "text/event-stream");

        assertThat(events.statusCode()).isEqualTo(200);
        assertThat(events.headers().firstValue("content-type")).contains("text/event-stream");
        assertThat(events.body()).startsWith("data: {\"type\":\"ERROR\"").contains("503");
        assertThatThrownBy(watch::read).hasMessage("UNAVAILABLE: the store is not available");
        assertThatThrownBy(strict::read).hasMessage("UNAVAILABLE: etcdserver: no leader");
        assertThat(waiter.get().statusCode()).isEqualTo(503);
        reachable.set(true);
        awaitQueue(1);
    }

    @Test
    void aBrokenConnectionToTheStoreCostsWatchersNoEvent() throws Exception {
        var strict = WatchGrpc.newBlockingV2Stub(channel("hasleader", "true")).watch();
        strict.write(
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(put("b").getKey()))
                        .build());
        assertThat(strict.read().getCreated()).isTrue();
        String key = "/kv/" + namespace + "/a";
        var request = HttpRequest.newBuilder(URI.create(gateway.url() + key + "?watch=1")).build();
        try (var body =
                gateway.client().http().send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = body.iterator();
            cluster.put(key, "before");
            assertThat(lines.next()).contains("before");

            loseStore();
            cluster.put(key, "meanwhile");
            reachable.set(true);

            assertThat(lines.next()).contains("meanwhile");
        }
        // After "no leader", such a client would not resume.
        assertThatThrownBy(strict::read)
                .hasMessage("UNAVAILABLE: the store has ended the stream; resume it");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void aWatcherGetsNoEventOfAStoreThatHasGoneBack(int laterPuts, @TempDir Path folders)
            throws Exception {
        String key = "/kv/" + namespace + "/a";
        var request = HttpRequest.newBuilder(URI.create(gateway.url() + key + "?watch=1")).build();
        String uid = cluster.get("/api/v1/namespaces/" + namespace).at("/metadata/uid").asText();
        var stored = ByteSequence.utf8("/kv/registry/" + uid + "/k/a");
        try (var body =
                gateway.client().http().send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = body.iterator();
            TestStore.copy(folder.resolve("store"), folders.resolve("image"));
            cluster.store().kv().put(stored, ByteSequence.utf8("lost"));
            assertThat(lines.next()).contains("lost");

            try (var older = new TestStore(folders.resolve("image"))) {
                for (int i = 0; i < laterPuts; i++) {
                    older.client().kv().put(stored, ByteSequence.utf8("another history"));
                }
                proxy.forwardTo(URI.create(older.endpoint()).getPort(), link);
                proxy.closeConnections();

                assertThat(lines.next()).contains("ERROR", "410", "gone back");
                gateway.close();
            }
        }
    }

    @Test
    @Tag("slow")
    void aWaiterKeepsItsPlaceThroughALongOutage() throws Exception {
        try (var checked =
                cluster.gatewayOn("http://127.0.0.1:" + proxy.port(), "--max-rule-age=1s")) {
            String holder = lock();
            json(cluster.admin("POST", holder, ""));
            var waiter =
                    LockGrpc.newFutureStub(
                                    cluster.channel(
                                            checked,
                                            "token",
                                            "root-token",
                                            "leme-namespace",
                                            namespace))
                            .lock(lockRequest("job"));
            awaitQueue(2);

            loseStore();
            // Each takes as long as the gateway waits for the store, or for its rules.
            for (int i = 0; i < 2; i++) {
                assertThat(checked.send("PUT", "/kv/" + namespace + "/a", "").statusCode())
                        .isEqualTo(503);
            }
            json(cluster.admin("DELETE", holder, ""));
            assertThat(waiter).isNotDone();
            reachable.set(true);

            assertThat(waiter.get().getKey().toStringUtf8()).startsWith("job/");
        }
    }

    @Test
    void aGatewayThatStopsLetsItsWaitersLeaveAndCallAgain() throws Exception {
        json(cluster.admin("POST", lock(), ""));
        var waiter = LockGrpc.newFutureStub(channel()).lock(lockRequest("job"));
        awaitQueue(2);

        gateway.close();

        assertThatThrownBy(waiter::get)
                .hasMessageEndingWith("UNAVAILABLE: there is no connection available");
        assertThat(cluster.get("/kv/" + namespace + "/?prefix=job/").path("items")).hasSize(1);
    }

    @Test
    void aGatewayThatStopsRefusesNoFreeLock() throws Exception {
        var locks = LockGrpc.newBlockingStub(channel());
        var names = new AtomicInteger();
        List<Future<?>> callers = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 8; i++) {
                callers.add(
                        threads.submit(() -> {
                            while (true) {
                                var _ = locks.lock(lockRequest("job" + names.incrementAndGet()));
                            }
                        }));
            }
            eventually(() -> names.get() > 50);
            gateway.close();
        }

        assertThat(callers)
                .allSatisfy(each ->
                        assertThat(each.exceptionNow()).hasCauseInstanceOf(IOException.class));
    }

    @Test
    void healthFollowsTheStoreAndNeedsNoLogin() throws Exception {
        try (var checked =
                cluster.gatewayOn("http://127.0.0.1:" + proxy.port(), "--max-rule-age=1s")) {
            var health = HealthGrpc.newBlockingStub(cluster.channel(checked));
            var request = HealthCheckRequest.getDefaultInstance();
            assertEventually(() ->
                    assertThat(health.check(request).getStatus()).isEqualTo(ServingStatus.SERVING));
            var changes = health.watch(request);
            assertThat(changes.next().getStatus()).isEqualTo(ServingStatus.SERVING);

            link.cut();
            assertThat(changes.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
            link.heal();

            assertThat(changes.next().getStatus()).isEqualTo(ServingStatus.SERVING);
            assertThatThrownBy(() -> health.check(request.toBuilder().setService("x").build()))
                    .hasMessageStartingWith("NOT_FOUND");
        }
    }

    @Test
    void aGatewayThatStopsRefusesNoWrite() throws Exception {
        var kv = KVGrpc.newBlockingStub(channel());
        var written = new AtomicInteger();
        List<Future<?>> writers = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 4; i++) {
                writers.add(
                        threads.submit(() -> {
                            while (kv.put(put("a")).hasHeader()) {
                                written.incrementAndGet();
                            }
                        }));
            }
            eventually(() -> written.get() > 100);
            gateway.close();
        }

        // Each ends at a closed port, where a client with other endpoints would use those.
        assertThat(writers)
                .allSatisfy(each ->
                        assertThat(each.exceptionNow()).hasCauseInstanceOf(IOException.class));
        assertThat(cluster.get("/kv/" + namespace + "/?prefix=a").at("/items/0/version").asInt())
                .isEqualTo(written.get());
    }

    /// Waits until the gateway works on so many requests, beside the one that asks.
    private void awaitRequests(int count) {
        assertEventually(() ->
                assertThat(
                                gateway.get("/metrics")
                                        .body()
                                        .lines()
                                        .filter(line -> line.startsWith(EXECUTING))
                                        .mapToDouble(line ->
                                                Double.parseDouble(
                                                        line.substring(line.lastIndexOf(' '))))
                                        .sum())
                        .isEqualTo(count + 1.0));
    }

    /// Returns when the gateway has noticed.
    private void loseStore() {
        reachable.set(false);
        proxy.closeConnections();
        eventually(() -> refusedConnections.get() > 2);
    }

    /// The path of one lock, with a new lease.
    private String lock() throws Exception {
        JsonNode granted = json(cluster.admin("POST", "/leases/" + namespace + "?ttl=1h", ""));
        return "/locks/" + namespace + "/job?lease=" + granted.path("lease").asText();
    }

    private void awaitQueue(int keys) {
        assertEventually(() ->
                assertThat(cluster.get("/kv/" + namespace + "/?prefix=job/").path("items"))
                        .hasSize(keys));
    }

    private Channel channel(String... more) throws Exception {
        List<String> fields =
                new ArrayList<>(List.of("token", "root-token", "leme-namespace", namespace));
        fields.addAll(List.of(more));
        return cluster.channel(gateway, fields.toArray(String[]::new));
    }

    private CompletableFuture<HttpResponse<String>> send(String method, String path)
            throws Exception {
        return gateway.client()
                .http()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(gateway.url() + path))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static LockRequest lockRequest(String name) {
        return LockRequest.newBuilder().setName(ByteString.copyFromUtf8(name)).build();
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }
}
