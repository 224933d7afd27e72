package io.leme.launcher.keys;

import static io.leme.client.kv.ByteSequence.utf8;
import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.TestCallers.caller;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.client.LemeClient;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.KeyWatchStream;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.storage.SpaceWatches;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.launcher.cli.TestStore;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("server")
class LaggingKeyWatchTest extends LaggingKeySpaces {
    private static final WatchRequest PROGRESS =
            WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build();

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
    void aWatcherResumesHoweverLongItsKeyWasQuiet() throws Exception {
        long start = run(Operations.put(KEY, KEY, 0)).revision() + 1;
        run(Operations.put(KEY.concat(KEY), KEY, 0));

        for (long hidden : List.of(1L, 1_000_000_000L)) {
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
                assertThat(responses.getFirst().getCompactRevision()).isZero();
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
                TestStore.copy(disk, image);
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
}
