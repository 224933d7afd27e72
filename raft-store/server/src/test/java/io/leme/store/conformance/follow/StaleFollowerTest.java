package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.leme.fixtures.Promised;
import io.leme.store.command.Fence;
import io.leme.store.conformance.process.Transport;
import io.leme.store.conformance.process.WireClient;
import io.leme.store.conformance.process.WireStream;
import io.leme.store.rpc.MemberConnection;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.wire.election.ElectionGrpc;
import io.leme.wire.election.LeaderRequest;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchProgressRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class StaleFollowerTest extends TwoSites {
    private static final WatchRequest CREATE =
            WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Site.bytes("a")))
                    .build();
    private static final WatchRequest PROGRESS =
            WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build();

    @Test
    void aFollowerWithoutItsSourceEndsWatchesThatRequireALeaderAndReportsNoProgress()
            throws Exception {
        source.put("election/1", "leader");
        follow();
        try (var client = client()) {
            var strict = watch(client);
            var lenient = follower.watch();
            var observer = client.open(ElectionGrpc.getObserveMethod(), requireLeader());
            observer.send(LeaderRequest.newBuilder().setName(Site.bytes("election")).build());
            observer.halfClose();
            eventually(() -> strict.size() == 1 && observer.size() == 1);

            source.close();

            awaitNoLeader(strict);
            awaitNoLeader(observer);
            var later = watch(client);
            awaitNoLeader(later);
            assertThat(later.received()).isEmpty();
            lenient.send(PROGRESS);
            lenient.send(CREATE);
            eventually(() -> lenient.size() > 1);
            assertThat(lenient.received()).allMatch(WatchResponse::getCreated);
        }
    }

    @Test
    void anAlarmOrTheFenceOfAnotherFollowerEndsThoseWatchesToo() throws Exception {
        follow();
        try (var client = client()) {
            follower.alarm(AlarmRequest.AlarmAction.ACTIVATE, 1);
            var refused = watch(client);
            awaitNoLeader(refused);
            assertThat(refused.received()).isEmpty();

            follower.alarm(AlarmRequest.AlarmAction.DEACTIVATE, 1);
            var open = watch(client);
            eventually(() -> open.size() == 1);
            source.alarm(AlarmRequest.AlarmAction.ACTIVATE, Fence.initial(7).next().id());
            awaitNoLeader(open);
        }
    }

    @Test
    void aPromotionGivesAReusedLeaseIdItsNewTimeToLiveAndNamesTheSettings() throws Exception {
        LongStream.rangeClosed(1, 200).forEach(id -> grant(id, 600));
        try (var proxy = new SourceProxy(source)) {
            var asked = new AtomicInteger();
            proxy.responses.put(
                    "LeaseTimeToLive",
                    response -> {
                        asked.incrementAndGet();
                        return response;
                    });
            follow(proxy.flag(), "--max-txn-ops=99");
            eventually(() -> asked.get() >= 200);
            source.call(
                            LeaseGrpc.getLeaseRevokeMethod(),
                            LeaseRevokeRequest.newBuilder().setID(200).build())
                    .orFail();
            grant(200, 3000);

            assertThat(follower.promote(0))
                    .contains(
                            "--auto-compaction-retention=0",
                            "--quota-backend-bytes=",
                            "--max-request-bytes=",
                            "--max-txn-ops=99");
        }
        assertThat(follower.renew(200).orFail().getTTL()).isEqualTo(3000);
    }

    @Test
    void aConnectionToTheSourceNeverReachesItsNextProcess() throws Exception {
        var member =
                new SnapshotDownload.Member(
                        URI.create(source.url),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        try (var connection = MemberConnection.once(member)) {
            var keys = KVGrpc.newBlockingStub(connection.channel());
            var request = RangeRequest.newBuilder().setKey(Site.ALL).setSerializable(true).build();
            assertThat(keys.range(request).getCount()).isZero();

            source.start();

            assertEventually(() ->
                    assertThatThrownBy(() -> keys.range(request))
                            .hasMessageStartingWith("UNAVAILABLE")
                            .hasCauseInstanceOf(ConnectException.class));
        }
    }

    private void grant(long id, long ttlSeconds) {
        source.call(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build())
                .orFail();
    }

    private WireClient client() {
        return new WireClient(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), follower.port),
                new Transport.Plaintext());
    }

    private static WireStream<WatchRequest, WatchResponse> watch(WireClient client) {
        var stream = client.open(WatchGrpc.getWatchMethod(), requireLeader());
        stream.send(CREATE);
        return stream;
    }

    private static Metadata requireLeader() {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return headers;
    }

    private static void awaitNoLeader(WireStream<?, ?> stream) {
        eventually(Promised.STALE_FOLLOWER, () -> stream.end() != null);
        assertThat(stream.end().getDescription()).isEqualTo("etcdserver: no leader");
    }
}
