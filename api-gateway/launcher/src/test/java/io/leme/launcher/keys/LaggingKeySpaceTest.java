package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.TestCallers.caller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.gateway.keys.space.KeyLimits;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.KeyWatchStream;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.NamespaceLeases;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.workqueue.WorkGate;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import io.leme.wire.space.Amounts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Key spaces that nothing tells of changes, as on a gateway whose caches lag, with a small heap.
@Tag("server")
class LaggingKeySpaceTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    @TempDir static Path folder;
    @AutoClose private static TestStore store;

    private final String prefix = "/" + UUID.randomUUID();
    private final AtomicLong oldest = new AtomicLong();
    private volatile boolean unreachable;
    private final MemoryBudget memory = new MemoryBudget(32 << 20, System::nanoTime);
    private final ResourceCatalog catalog =
            new ResourceCatalog(List.of(stored("namespaces"), stored("resourcequotas")));

    @AutoClose private final KeySpaces spaces = spacesOn(store.client());

    @BeforeAll
    static void start() throws Exception {
        store = new TestStore(folder);
    }

    @BeforeEach
    void createNamespace() {
        createNamespace("first-uid");
    }

    @Test
    void aNamespaceThatWasMadeAgainIsEmptyAndGetsTheWrites() {
        run(Operations.put(KEY, KEY, 0));
        createNamespace("second-uid");
        assertThat(run(Operations.get(KEY)).response().getResponseRange().getKvsList()).isEmpty();

        createNamespace("third-uid");
        run(Operations.put(KEY, KEY, 0));

        assertThat(
                        store.client()
                                .kv()
                                .range(
                                        KeyRange.prefix(utf8("/kv" + prefix)),
                                        RangeOptions.standard())
                                .kvs())
                .map(kv -> kv.key().toUtf8().replace("/kv" + prefix, ""))
                .containsExactly("/first-uid/k/a", "/third-uid/k/a");
    }

    @Test
    void aRequestAboveTheLimitOfTheStoreIsNotTakenForALargeResponse() {
        ByteString large = ByteString.copyFrom(new byte[2_200_000]);
        var put = Operations.put(KEY, large, 0).toBuilder();
        put.getRequestPutBuilder().setPrevKv(true);

        for (var operation : List.of(put.build(), Operations.get(large))) {
            assertThatThrownBy(() -> run(operation))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure ->
                                    assertThat(failure.family()).isEqualTo(ErrorFamily.REJECTED));
        }
    }

    @Test
    void aWatcherOfTheNamespaceBeforeHasToListAgain() throws Exception {
        long seen = run(Operations.put(KEY, KEY, 0)).revision();
        store.client().kv().delete(utf8(prefix + "/namespaces/team"));
        createNamespace("second-uid");
        long written = run(Operations.put(KEY, KEY, 0)).revision();

        assertThat(firstResponse(seen + 1).getCompactRevision()).isEqualTo(written);
        assertThat(revisions(firstResponse(1))).containsExactly(written);
    }

    @Test
    void aWriteReservesMemoryForTheKeysThatItReturns() {
        putLargeKeys();
        assertEventually(() ->
                assertThat(spaces.with("team", NamespaceKeys::usage).getKeys()).isEqualTo(12));
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("large0"))
                        .setPrevKv(true)
                        .build();

        try (Reservation request = memory.requests().open(() -> {})) {
            RequestMemory.with(request, () -> run(Operations.of(put)));
            assertThat(memory.requests().usedBytes()).isGreaterThan(1 << 20);
        }
    }

    @Test
    void aWriteWhoseNamespaceCannotBeReadIsKnownNotToHaveRun() {
        unreachable = true;

        assertThatThrownBy(() -> run(Operations.put(KEY, KEY, 0)))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failure ->
                                assertThat(KeyErrors.status(failure).status().code())
                                        .isEqualTo(503));
    }

    @Test
    void aDeletedNamespaceIsNotFound() {
        run(Operations.put(KEY, KEY, 0));

        store.client().kv().delete(utf8(prefix + "/namespaces/team"));

        assertThatThrownBy(() -> run(Operations.get(KEY)))
                .hasMessage("namespaces \"team\" not found");
    }

    @Test
    void aDeletedNamespaceRenewsNoLease() {
        NamespaceLeases leases = spaces.with("team", NamespaceKeys::leases);
        long lease = leases.grantImplicit(60, caller()).getID();
        assertThat(leases.keepAlive(lease).getTTL()).isEqualTo(60);

        store.client().kv().delete(utf8(prefix + "/namespaces/team"));

        assertThatThrownBy(() -> leases.keepAlive(lease))
                .hasMessage("namespaces \"team\" not found");
    }

    @Test
    void revisionsBeforeTheWindowCountAsCompacted() throws Exception {
        long written = run(Operations.put(KEY, KEY, 0)).revision();
        oldest.set(run(Operations.delete(KEY)).revision());
        var past =
                Operations.of(RangeRequest.newBuilder().setKey(KEY).setRevision(written).build());

        assertThatThrownBy(
                        () -> run(Operations.of(TxnRequest.newBuilder().addSuccess(past).build())))
                .hasMessageContaining("compacted");
        assertThat(firstResponse(written).getCompactRevision()).isEqualTo(oldest.get());
    }

    @Test
    void aWatcherWhoseKeysWereQuietResumesFromBeforeTheWindow() throws Exception {
        long seen = run(Operations.put(KEY, KEY, 0)).revision();
        run(Operations.put(KEY.concat(KEY), KEY, 0));
        long written = run(Operations.put(KEY, KEY, 0)).revision();
        oldest.set(written);

        assertThat(revisions(firstResponse(seen + 1))).containsExactly(written);
    }

    @Test
    void aWatcherIsCreatedThoughItsFirstStreamsFail() throws Exception {
        var failures = new AtomicLong(2);
        try (var absent =
                LemeClient.builder().endpoints("127.0.0.1:" + ServerPorts.next()).build()) {
            SpaceWatches returning =
                    (space, listener) ->
                            new GrpcSpaceWatches(
                                            failures.getAndDecrement() > 0
                                                    ? absent
                                                    : store.client())
                                    .open(space, listener);
            try (KeySpaces own = spacesOn(store.client(), returning);
                    OpenCall call = own.with("team", keys -> keys.open(caller()))) {
                assertThat(call.watch(everything().build()).awaitCreated().getCreated()).isTrue();
            }
        }
    }

    @Test
    void aQuietNamespaceFollowsTheRevisionOfTheStore() throws Exception {
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            KeyWatchStream stream = watch(call, WatchCreateRequest.newBuilder().setKey(KEY));
            long revision = store.client().kv().put(utf8("elsewhere"), utf8("")).revision();

            assertEventually(() -> {
                stream.send(
                        WatchRequest.newBuilder()
                                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                                .build());
                assertThat(next(stream).getHeader().getRevision()).isEqualTo(revision);
            });
        }
    }

    @Test
    void aWatcherEndsAsCompactedAtARevisionThatIsTooLargeForTheGateway() throws Exception {
        putLargeKeys();
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            KeyWatchStream stream = watch(call, everything().setPrevKv(true));

            long revision =
                    run(Operations.of(
                                    DeleteRangeRequest.newBuilder()
                                            .setKey(KEY)
                                            .setRangeEnd(SpaceLayout.NO_END)
                                            .build()))
                            .revision();

            assertThat(next(stream).getCompactRevision()).isEqualTo(revision + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stalledWatchersStayWithinTheMemoryAndMakeRoomForOthers(boolean inProcess)
            throws Exception {
        String endpoint = inProcess ? store.inProcessEndpoint() : store.endpoint();
        try (var client = LemeClient.builder().endpoints(endpoint).separateConnections(1).build();
                KeySpaces own = spacesOn(client)) {
            List<OpenCall> calls = new ArrayList<>();
            List<KeyWatchStream> streams = new ArrayList<>();
            var disconnected = new CountDownLatch(1);
            for (int i = 0; i < 30; i++) {
                Reservation request = memory.requests().open(disconnected::countDown);
                calls.add(
                        RequestMemory.with(
                                request, () -> own.with("team", keys -> keys.open(caller()))));
                streams.add(watch(calls.getLast(), everything()));
            }

            for (int i = 0; i < 3; i++) {
                run(Operations.put(KEY, ByteString.copyFrom(new byte[1 << 20]), 0));
            }

            disconnected.await();
            assertThat(memory.requests().usedBytes())
                    .isBetween(8L << 20, memory.requestLimitBytes());
            // One that has had memory stops at its first event, and misses none when it goes on.
            KeyWatchStream stalled =
                    streams.stream().filter(KeyWatchStream::holdsMemory).findFirst().orElseThrow();
            for (int i = 0; i < calls.size(); i++) {
                if (!streams.get(i).equals(stalled)) {
                    calls.get(i).close();
                }
            }
            for (int version = 1; version <= 3; version++) {
                assertThat(next(stalled).getEvents(0).getKv().getVersion()).isEqualTo(version);
            }
            calls.forEach(OpenCall::close);
            assertEventually(() -> assertThat(memory.requests().usedBytes()).isZero());
        }
    }

    @Test
    void watchersOfAStoreThatHasGoneBackHaveToListAgain(@TempDir Path folders) throws Exception {
        String url = "http://127.0.0.1:" + ServerPorts.next();
        String[] flags = {"--listen-client-urls=" + url, "--advertise-client-urls=" + url};
        var namespace = utf8(prefix + "/namespaces/team");
        long version = store.client().kv().get(namespace).first().orElseThrow().modRevision();
        try (var client = LemeClient.builder().endpoints(url).build();
                KeySpaces own = spacesOn(client)) {
            OpenCall call;
            try (var _ = new TestStore(folders.resolve("first"), flags)) {
                client.kv().put(namespace, utf8(""));
                call = own.with("team", keys -> keys.open(caller()));
                // Watchers of one stream are created in order, so the gateway's own exists then.
                client.watches().watch(KeyRange.single(utf8("any")), _ -> {}).created().get();
            }

            try (var emptied = new TestStore(folders.resolve("second"), flags)) {
                assertEventually(() ->
                        assertThatThrownBy(call::check).hasMessageContaining("has gone back"));
                // The store gets the namespace at the version that the catalog has.
                for (long revision = 1; revision < version; ) {
                    revision = emptied.client().kv().put(namespace, utf8("")).revision();
                }
                try (OpenCall again = own.with("team", keys -> keys.open(caller()))) {
                    assertThatThrownBy(
                                    () -> watch(again, everything().setStartRevision(version + 2)))
                            .hasMessageContaining("has gone back");
                }
            }
        }
    }

    @Test
    void aResponseThatIsLargerThanTheMemoryIsNeverRead() {
        putLargeKeys();
        var all = Operations.prefix(ByteString.EMPTY);

        try (Reservation request = memory.requests().open(() -> {})) {
            assertThatThrownBy(() ->
                            RequestMemory.with(request, () -> run(Operations.of(all.build()))))
                    .hasMessageContaining("list in pages");
            assertThat(
                            RequestMemory.with(
                                            request,
                                            () -> run(Operations.of(all.setLimit(1).build())))
                                    .response()
                                    .getResponseRange()
                                    .getCount())
                    .isEqualTo(12);
        }
    }

    @Test
    void aRevisionThatIsLargerThanTheMemoryLeavesTheUsageRight() {
        putLargeKeys();
        RangeRequest large = Operations.prefix(ByteString.copyFromUtf8("large")).build();

        run(
                Operations.of(
                        DeleteRangeRequest.newBuilder()
                                .setKey(large.getKey())
                                .setRangeEnd(large.getRangeEnd())
                                .build()));

        assertEventually(() ->
                assertThat(spaces.with("team", NamespaceKeys::usage))
                        .isEqualTo(Amounts.getDefaultInstance()));
        run(Operations.put(KEY, KEY, 0));
    }

    @Test
    void eventsThatCanNeverFitTheMemoryMakeTheWatcherListAgain() {
        try (Reservation request = memory.requests().open(() -> {});
                OpenCall call =
                        RequestMemory.with(
                                request, () -> spaces.with("team", keys -> keys.open(caller())))) {
            assertThatThrownBy(() -> call.reserve(memory.totalBytes()))
                    .hasMessageEndingWith("list the keys again");
        }
    }

    @Test
    void openCallsAreBoundedAndReleaseTheirMemory() {
        List<OpenCall> calls = new ArrayList<>();

        assertThatThrownBy(() ->
                        IntStream.range(0, 10_000)
                                .forEach(_ ->
                                        calls.add(
                                                spaces.with("team", keys -> keys.open(caller())))))
                .hasMessageContaining("too many watchers");

        calls.forEach(OpenCall::close);
        assertThat(memory.residentBytes()).isZero();
    }

    private StoredUids stored(String plural) {
        return new StoredUids(plural, store.client(), prefix, () -> unreachable);
    }

    private void putLargeKeys() {
        for (int i = 0; i < 12; i++) {
            run(
                    Operations.put(
                            ByteString.copyFromUtf8("large" + i),
                            ByteString.copyFrom(new byte[1 << 20]),
                            0));
        }
    }

    private KeySpaces spacesOn(LemeClient client) {
        return spacesOn(client, new GrpcSpaceWatches(client));
    }

    private KeySpaces spacesOn(LemeClient client, SpaceWatches watches) {
        var calls = new KeyCalls(client, true, WorkGate.NONE, memory);
        return new KeySpaces(
                new SpaceContext(
                        calls,
                        watches,
                        prefix,
                        () -> catalog,
                        new KeyLimits(),
                        oldest::get,
                        System::nanoTime,
                        new Random(1)),
                _ -> {});
    }

    private WatchResponse firstResponse(long from) throws InterruptedException {
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            return next(
                    watch(
                            call,
                            WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(from)));
        }
    }

    private static WatchCreateRequest.Builder everything() {
        return WatchCreateRequest.newBuilder().setRangeEnd(SpaceLayout.NO_END);
    }

    private static KeyWatchStream watch(OpenCall call, WatchCreateRequest.Builder create)
            throws InterruptedException {
        KeyWatchStream stream = call.watch(ResponseHeader.getDefaultInstance());
        stream.send(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(stream.awaitCreated().getCreated()).isTrue();
        return stream;
    }

    private static WatchResponse next(KeyWatchStream stream) throws InterruptedException {
        while (true) {
            assertThat(stream.failure()).isEmpty();
            List<WatchResponse> responses = stream.await(Duration.ofMinutes(1));
            if (!responses.isEmpty()) {
                return responses.getFirst();
            }
        }
    }

    private static List<Long> revisions(WatchResponse response) {
        return response.getEventsList().stream()
                .map(each -> each.getKv().getModRevision())
                .toList();
    }

    private void createNamespace(String uid) {
        store.client().kv().put(utf8(prefix + "/namespaces/team"), utf8(uid));
    }

    private NamespaceKeys.Result run(RequestOp operation) {
        return spaces.with("team", keys -> keys.run(operation, caller()));
    }
}
