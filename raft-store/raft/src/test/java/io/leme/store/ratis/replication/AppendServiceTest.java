package io.leme.store.ratis.replication;

import static io.leme.store.ratis.replication.AppendSerializerTest.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.ManualTicker;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.Lineage;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.transport.Inbox;
import io.leme.store.ratis.transport.Loopback;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.util.ProtoUtils;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The streams of leaders, on a follower whose Ratis is played by the test.
@Tag("server")
class AppendServiceTest implements RaftServerAsynchronousProtocol {
    private static final long CLUSTER = 5;

    private final BlockingQueue<CompletableFuture<AppendEntriesReplyProto>> appended =
            new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> broken = new LinkedBlockingQueue<>();
    private final Inbox replies = new Inbox();
    private final AtomicBoolean replayed = new AtomicBoolean(true);
    private final RaftCallFilter filter =
            new RaftCallFilter(
                    1,
                    CLUSTER,
                    Set.of(),
                    OptionalLong::empty,
                    new LineageGuard(() -> Lineage.NONE, replayed::get),
                    () -> 0,
                    _ -> Optional.empty(),
                    Ticker.SYSTEM);
    @AutoClose private Loopback loopback;

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(
            AppendEntriesRequestProto request) {
        var reply = new CompletableFuture<AppendEntriesReplyProto>();
        appended.add(reply);
        return reply;
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) {
        throw new UnsupportedOperationException();
    }

    @BeforeEach
    void listen() throws IOException {
        DivisionInfo info =
                answering(
                        DivisionInfo.class, Map.of("getCurrentRole", () -> RaftPeerRole.FOLLOWER));
        var division = answering(RaftServer.Division.class, Map.of("getInfo", () -> info));
        var service =
                new AppendService(
                        this,
                        filter,
                        new AppendSerializer(division, _ -> 0, _ -> false, new ManualTicker()),
                        new FollowerCommit(),
                        broken::add);
        loopback = new Loopback((_, _, stream) -> service.accept(stream));
    }

    @Test
    void repliesLeaveInTheOrderOfTheirRequestsAlsoAfterTheLeaderHasCompleted()
            throws InterruptedException {
        PeerStream stream = loopback.open(replies);
        stream.send(heartbeat(1));
        stream.send(heartbeat(1));
        stream.complete();
        var first = appended.take();
        appended.take().complete(reply(2));
        first.complete(reply(1));
        assertThat(replies.next()).isEqualTo(reply(1).toByteArray());
        assertThat(replies.next()).isEqualTo(reply(2).toByteArray());
        assertThat(replies.awaitEnd()).isEqualTo("OK");
    }

    @Test
    void anAppendThatFailsEndsItsStream() throws InterruptedException {
        loopback.open(replies).send(heartbeat(1));
        appended.take().completeExceptionally(new IOException("no disk"));
        assertThat(replies.awaitEnd()).isEqualTo("INTERNAL: no disk");
        assertThat(broken).isEmpty();
    }

    @Test
    void aLeaderIsLostWhenTheLastStreamOfItsTermBreaks() throws InterruptedException {
        PeerStream entries = open(2);
        PeerStream heartbeats = open(2);
        open(2).complete();
        cancel(entries);
        cancel(open(1));
        assertThat(broken.take()).isEqualTo(1);
        cancel(heartbeats);
        assertThat(broken.take()).isEqualTo(2);
    }

    /// Its state may be from before a fork, so it would elect a member of another past.
    @Test
    void aMemberThatReplaysItsLogAdmitsNeitherLeaderNorCandidate() {
        PeerStream stream = loopback.open(new Inbox());
        List<ThrowingCallable> calls =
                List.of(
                        () -> filter.admitLeader(header(), 1, stream),
                        () -> filter.admitCandidate(header(), 1, stream));

        replayed.set(false);
        calls.forEach(call -> assertThatThrownBy(call).hasMessageContaining("still replays"));

        replayed.set(true);
        calls.forEach(call -> assertThatCode(call).doesNotThrowAnyException());
    }

    private PeerStream open(long term) throws InterruptedException {
        PeerStream stream = loopback.open(new Inbox());
        stream.send(heartbeat(term));
        var _ = appended.take();
        return stream;
    }

    private static void cancel(PeerStream stream) {
        stream.fail(new StreamException(GrpcCode.CANCELLED, "by the test"));
    }

    private static RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setReplyId(PeerIds.peer(1).toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(PeerIds.group(CLUSTER)))
                .build();
    }

    private static OutboundMessage heartbeat(long term) {
        return OutboundMessage.of(
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setLeaderTerm(term)
                        .build());
    }

    private static AppendEntriesReplyProto reply(long nextIndex) {
        return AppendEntriesReplyProto.newBuilder().setNextIndex(nextIndex).build();
    }
}
