package io.leme.store.ratis;

import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.gaps.Entries;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;

/// Speaks to one member as the leader of a late term, with requests that no leader of ours would
/// send in this order.
public final class ScriptedLeader implements AutoCloseable {
    private static final long TERM = 1000;

    private final Cluster cluster;
    private final int self;
    private final int follower;
    private final List<ManagedChannel> connections = new ArrayList<>();

    /// @param self whose part is played; cannot reach the follower itself
    public ScriptedLeader(Cluster cluster, int self, int follower) {
        this.cluster = cluster;
        this.self = self;
        this.follower = follower;
    }

    public enum Entry {
        GOOD,
        /// Of an earlier term than the one before, which Ratis finds out when it has begun to take
        /// it in.
        OUT_OF_ORDER
    }

    /// The next entries after one that the follower has.
    public TermIndex after(TermIndex last, int count) {
        return TermIndex.valueOf(TERM, last.getIndex() + count);
    }

    /// Sends entries that follow `previous`, as often as said, at once, by a stream each.
    ///
    /// @return the results, or the errors
    public List<CompletableFuture<AppendResult>> append(
            TermIndex previous, int count, Entry entry, int times) {
        AppendEntriesRequestProto request = request(previous, count, entry);
        List<CompletableFuture<AppendResult>> results = new ArrayList<>();
        List<StreamObserver<AppendEntriesRequestProto>> streams = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            CompletableFuture<AppendResult> result = new CompletableFuture<>();
            results.add(result);
            streams.add(
                    RaftServerProtocolServiceGrpc.newStub(connection(i))
                            .appendEntries(into(List.of(result))));
        }
        streams.parallelStream().forEach(stream -> stream.onNext(request));
        for (int i = 0; i < times; i++) {
            StreamObserver<AppendEntriesRequestProto> stream = streams.get(i);
            var _ = results.get(i).thenRun(stream::onCompleted);
        }
        return results;
    }

    /// Sends as many messages as said, of `count` entries each, one behind the other by one stream.
    List<CompletableFuture<AppendResult>> appendInARow(
            TermIndex previous, int count, int messages) {
        List<CompletableFuture<AppendResult>> results = new ArrayList<>();
        List<AppendEntriesRequestProto> requests = new ArrayList<>();
        TermIndex last = previous;
        for (int i = 0; i < messages; i++) {
            results.add(new CompletableFuture<>());
            requests.add(request(last, count, Entry.GOOD));
            last = after(last, count);
        }
        StreamObserver<AppendEntriesRequestProto> stream =
                RaftServerProtocolServiceGrpc.newStub(connection(0)).appendEntries(into(results));
        requests.forEach(stream::onNext);
        var _ = results.getLast().thenRun(stream::onCompleted);
        return results;
    }

    /// Sends any message on a new stream, which stays open, and waits for the reply.
    AppendResult send(AppendEntriesRequestProto.Builder message) {
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        RaftServerProtocolServiceGrpc.newStub(connection(0))
                .appendEntries(into(List.of(result)))
                .onNext(message.setServerRequest(header()).build());
        return Cluster.get(result);
    }

    /// Waits for the reply.
    void offerSnapshot(InstallSnapshotRequestProto.Builder offer) {
        var _ =
                ClientCalls.blockingUnaryCall(
                        connection(0),
                        RaftServerProtocolServiceGrpc.getInstallSnapshotMethod(),
                        CallOptions.DEFAULT,
                        offer.setServerRequest(header()).build());
    }

    /// Stands for election with a log that ends with `last`.
    RequestVoteReplyProto askForVote(TermIndex last, boolean preVote) {
        return RaftServerProtocolServiceGrpc.newBlockingStub(connection(0))
                .requestVote(
                        RequestVoteRequestProto.newBuilder()
                                .setServerRequest(header())
                                .setCandidateTerm(TERM)
                                .setCandidateLastEntry(last.toProto())
                                .setPreVote(preVote)
                                .build());
    }

    private RaftRpcRequestProto header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(PeerIds.peer(self).toByteString())
                .setReplyId(PeerIds.peer(follower).toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(
                                PeerIds.group(cluster.settings(follower).cluster())))
                .build();
    }

    /// Waits until the member has replayed its log, because it refuses all calls before that.
    private ManagedChannel connection(int number) {
        Cluster.get(cluster.node(follower).log().replayed());
        while (connections.size() <= number) {
            connections.add(
                    NettyChannelBuilder.forAddress("127.0.0.1", cluster.port(follower))
                            .usePlaintext()
                            .build());
        }
        return connections.get(number);
    }

    private AppendEntriesRequestProto request(TermIndex previous, int count, Entry entry) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(TERM)
                .setPreviousLog(previous.toProto())
                .addAllEntries(
                        LongStream.rangeClosed(1, count)
                                .mapToObj(i -> entry(previous.getIndex() + i, entry))
                                .toList())
                .build();
    }

    private static LogEntryProto entry(long index, Entry entry) {
        long term =
                switch (entry) {
                    case GOOD -> TERM;
                    case OUT_OF_ORDER -> TERM - 1;
                };
        return Entries.write(term, index);
    }

    /// Answers come in the order of the requests.
    private static StreamObserver<AppendEntriesReplyProto> into(
            List<CompletableFuture<AppendResult>> results) {
        Iterator<CompletableFuture<AppendResult>> open = results.iterator();
        return new StreamObserver<>() {
            @Override
            public void onNext(AppendEntriesReplyProto reply) {
                open.next().complete(reply.getResult());
            }

            @Override
            public void onError(Throwable failure) {
                results.forEach(result -> result.completeExceptionally(failure));
            }

            @Override
            public void onCompleted() {
                onError(new IllegalStateException("no answer"));
            }
        };
    }

    @Override
    public void close() {
        connections.forEach(ManagedChannel::shutdownNow);
    }
}
