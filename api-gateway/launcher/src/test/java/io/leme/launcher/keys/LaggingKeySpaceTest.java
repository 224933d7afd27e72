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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    private static final WatchRequest PROGRESS =
            WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build();

    @TempDir static Path folder;
    @AutoClose private static TestStore store;

    private final String prefix = "/" + UUID.randomUUID();
    private final AtomicLong oldest = new AtomicLong();
    private volatile boolean unreachable;
    private volatile LemeClient objects = store.client();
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
    void theStoreSearchesAtMostAMillionRevisionsBeforeTheWindow() throws Exception {
        long start = run(Operations.put(KEY, KEY, 0)).revision() + 1;
        run(Operations.put(KEY.concat(KEY), KEY, 0));

        for (long hidden : List.of(1_000_000L, 1_000_001L)) {
            oldest.set(start + hidden);
            try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
                var stream =
                        watch(
                                call,
                                WatchCreateRequest.newBuilder()
                                        .setKey(KEY)
                                        .setStartRevision(start));
                List<WatchResponse> responses = List.of();
                while (responses.isEmpty()) {
                    stream.send(PROGRESS);
                    responses = stream.await(Duration.ofMillis(20));
                }
                assertThat(responses.getFirst().getCompactRevision())
                        .isEqualTo(hidden > 1_000_000 ? oldest.get() : 0);
            }
        }
    }

    @Test
    void aWatchStartsInTheNamespaceThatHasTheNameNow() {
        run(Operations.put(KEY, KEY, 0));
        createNamespace("second-uid");

        try (OpenCall stale = spaces.with("team", keys -> keys.open(caller()))) {
            assertThatThrownBy(() -> stale.startWatch(ResponseHeader.getDefaultInstance()))
                    .hasMessage("namespaces \"team\" not found");
        }
    }

    /// To a member that lags, a deletion before the call looks like one after its start.
    @Test
    void aWatcherGetsNoEventUntilAQuorumHasConfirmedItsNamespace() throws Exception {
        long written = run(Operations.put(KEY, KEY, 0)).revision();
        try (OpenCall first = spaces.with("team", keys -> keys.open(caller()));
                OpenCall second = spaces.with("team", keys -> keys.open(caller()))) {
            KeyWatchStream held = unconfirmed(first, everything());
            KeyWatchStream confirmed = watch(second, everything());
            run(Operations.put(KEY, KEY, 0));
            assertThat(revisions(next(confirmed))).containsExactly(written + 1);
            assertThat(held.take()).isEmpty();

            createNamespace("second-uid");

            assertThatThrownBy(held::confirmNamespace)
                    .hasMessage("the keys of namespace team have ended");
        }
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
                assertThat(watch(call, everything()).failure()).isEmpty();
            }
        }
    }

    @Test
    void aQuietNamespaceFollowsTheRevisionOfTheStore() throws Exception {
        try (OpenCall call = spaces.with("team", keys -> keys.open(caller()))) {
            KeyWatchStream stream = watch(call, WatchCreateRequest.newBuilder().setKey(KEY));
            long revision = store.client().kv().put(utf8("elsewhere"), utf8("")).revision();

            assertEventually(() -> {
                stream.send(PROGRESS);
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

    /// The image is taken while the stream is open, so only a later response contradicts it.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallResumesAfterARestartButNotInAnotherHistory(boolean goesBack, @TempDir Path folders)
            throws Exception {
        String url = "http://127.0.0.1:" + ServerPorts.next();
        String peer = "http://127.0.0.1:" + ServerPorts.next();
        String[] flags = {
            "--listen-client-urls=" + url,
            "--advertise-client-urls=" + url,
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=test=" + peer
        };
        Path disk = folders.resolve("disk");
        Path image = folders.resolve("image");
        var stored = utf8("/kv" + prefix + "/first-uid/k/a");
        try (var client = LemeClient.builder().endpoints(url).build();
                KeySpaces own = spacesOn(client)) {
            objects = client;
            try (var _ = new TestStore(disk, flags)) {
                client.kv().put(utf8(prefix + "/namespaces/team"), utf8("first-uid"));
            }
            OpenCall call;
            long seen;
            try (var second = new TestStore(disk, flags)) {
                second.client().kv().put(stored, utf8("in both"));
                call = own.with("team", keys -> keys.open(caller()));
                KeyWatchStream stream = watch(call, everything());
                copy(disk, image);
                seen = second.client().kv().put(stored, utf8("not in the image")).revision();
                assertThat(revisions(next(stream))).containsExactly(seen);
            }

            try (var third = new TestStore(goesBack ? image : disk, flags)) {
                third.client().kv().put(stored, utf8("later"));
                long last = third.client().kv().put(stored, utf8("later")).revision();
                var resumed = everything().setStartRevision(seen + 1);
                if (!goesBack) {
                    assertThat(revisions(next(watch(call, resumed)))).startsWith(seen + 1);
                    return;
                }
                assertThatThrownBy(() -> watch(call, resumed)).hasMessageContaining("gone back");
                try (OpenCall again = own.with("team", keys -> keys.open(caller()))) {
                    assertThatThrownBy(() -> watch(again, everything().setStartRevision(last + 2)))
                            .hasMessageContaining("gone back");
                    assertThat(revisions(next(watch(again, resumed)))).containsExactly(last);
                }
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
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
        return new StoredUids(plural, () -> objects, prefix, () -> unreachable);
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
        KeyWatchStream stream = unconfirmed(call, create);
        stream.confirmNamespace();
        return stream;
    }

    private static KeyWatchStream unconfirmed(OpenCall call, WatchCreateRequest.Builder create)
            throws InterruptedException {
        KeyWatchStream stream = call.startWatch(ResponseHeader.getDefaultInstance());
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
