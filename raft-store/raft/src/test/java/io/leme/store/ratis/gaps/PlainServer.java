package io.leme.store.ratis.gaps;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;

/// Server `a` of an unpatched Ratis, without sockets. The test plays its peers `b` and `c`, which
/// grant every vote and take every entry while they are reachable.
final class PlainServer extends BaseStateMachine implements RaftServerRpc {
    static final RaftGroup GROUP = RaftGroup.valueOf(RaftGroupId.randomId(), peers("a", "b", "c"));

    /// Replaced by an incomplete future to hold that step up.
    volatile CompletableFuture<Void> flush = CompletableFuture.completedFuture(null);

    volatile CompletableFuture<Void> truncation = CompletableFuture.completedFuture(null);
    volatile CompletableFuture<Void> votes = CompletableFuture.completedFuture(null);

    volatile boolean peersAreReachable = true;

    /// Elections begin after a day, unless `properties` say otherwise.
    static RaftProperties properties() {
        var properties = new RaftProperties();
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY.multiply(20));
        RaftServerConfigKeys.Read.setOption(
                properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        return properties;
    }

    RaftServer.Division start(Path directory, RaftProperties properties) throws IOException {
        properties.set(RaftConfigKeys.Rpc.TYPE_KEY, InProcess.class.getName());
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(directory.toString())));
        var parameters = new Parameters();
        parameters.put("rpc", this, PlainServer.class);
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RaftPeerId.valueOf("a"))
                        .setGroup(GROUP)
                        .setStateMachine(this)
                        .setProperties(properties)
                        .setParameters(parameters)
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .build();
        server.start();
        return server.getDivision(GROUP.getGroupId());
    }

    static List<RaftPeer> peers(String... ids) {
        return Stream.of(ids).map(id -> RaftPeer.newBuilder().setId(id).build()).toList();
    }

    static RaftRpcRequestProto.Builder sentBy(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(ByteString.copyFromUtf8("a"))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP.getGroupId()));
    }

    static CompletableFuture<AppendEntriesReplyProto> send(
            RaftServer.Division to,
            RaftRpcRequestProto.Builder header,
            AppendEntriesRequestProto.Builder message) {
        try {
            return ((RaftServerAsynchronousProtocol) to)
                    .appendEntriesAsync(message.setServerRequest(header).build());
        } catch (IOException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return flush;
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        return truncation;
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
        votes.join();
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(success(request.getServerRequest()))
                .setTerm(request.getCandidateTerm())
                .build();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        if (!peersAreReachable) {
            throw new IOException("cut off");
        }
        long previous =
                request.hasPreviousLog()
                        ? TermIndex.valueOf(request.getPreviousLog()).getIndex()
                        : -1;
        return AppendEntriesReplyProto.newBuilder()
                .setServerReply(success(request.getServerRequest()))
                .setTerm(request.getLeaderTerm())
                .setNextIndex(previous + request.getEntriesCount() + 1)
                .setMatchIndex(previous + request.getEntriesCount())
                .setFollowerCommit(request.getLeaderCommit())
                .build();
    }

    private static RaftRpcReplyProto.Builder success(RaftRpcRequestProto request) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(request.getRequestorId())
                .setReplyId(request.getReplyId())
                .setCallId(request.getCallId())
                .setSuccess(true);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public RpcType getRpcType() {
        return new InProcess();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(0);
    }

    @Override
    public void start() {}

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

    /// Ratis creates this by its name.
    static final class InProcess implements RpcType {
        @Override
        public String name() {
            return getClass().getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new ServerFactory() {
                @Override
                public RpcType getRpcType() {
                    return InProcess.this;
                }

                @Override
                public RaftServerRpc newRaftServerRpc(RaftServer server) {
                    return parameters.getNonNull("rpc", PlainServer.class);
                }
            };
        }
    }
}
