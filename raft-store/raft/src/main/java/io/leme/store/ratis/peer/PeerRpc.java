package io.leme.store.ratis.peer;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.RatisMessages;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerRpc;

/// The transport that Ratis sees: makes its calls with one reply. Entries travel on the streams of
/// [io.leme.store.ratis.replication.InlineLogAppender].
///
/// Threads: any. The calls wait for their reply.
public final class PeerRpc implements RaftServerRpc {
    private static final Duration RETRY = Duration.ofMillis(20);

    private final RpcType type;
    private final PeerChannels channels;
    private final Duration timeout;

    /// @param timeout of each call
    public PeerRpc(RpcType type, PeerChannels channels, Duration timeout) {
        this.type = type;
        this.channels = channels;
        this.timeout = timeout;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() {
        // The port is opened afterwards, because a server whose start has failed can't be closed.
    }

    /// Ratis only prints it.
    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(0);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            channels.setDefaultAddress(
                    new Member(PeerIds.member(peer.getId()), Address.parse(peer.getAddress())));
        }
    }

    /// A leader of Ratis orders a candidate that has no vote in its configuration to shut down,
    /// which would look like a failure of its log. The order is removed: the member asks the leader
    /// itself whether it was removed from the cluster, and then stops in order.
    ///
    /// Tests: `PeerRpcTest`, `GrowthTest`.
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        byte[] reply = callWhenReachable(request);
        return RequestVoteReplyProto.parseFrom(reply).toBuilder().clearShouldShutdown().build();
    }

    /// Retries until the voter can be reached, so that a member that starts a little later votes in
    /// this election.
    private byte[] callWhenReachable(RequestVoteRequestProto request) throws IOException {
        Ticker ticker = channels.loop().ticker();
        long untilNanos = ticker.nanos() + timeout.toNanos();
        RaftRpcRequestProto header = request.getServerRequest();
        while (true) {
            Duration left = Duration.ofNanos(untilNanos - ticker.nanos());
            try {
                return call(header, RatisMessages.REQUEST_VOTE, OutboundMessage.of(request), left);
            } catch (IOException failure) {
                boolean unreached =
                        failure.getCause() instanceof PeerUnreachableException call
                                && !call.mayHaveArrived();
                if (!unreached
                        || left.compareTo(RETRY) < 0
                        || !channels.isKnown(recipient(header))) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                call(
                        request.getServerRequest(),
                        RatisMessages.START_ELECTION,
                        OutboundMessage.of(request),
                        timeout));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                call(
                        request.getServerRequest(),
                        RatisMessages.INSTALL_SNAPSHOT,
                        OutboundMessage.of(request),
                        timeout));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw new UnsupportedOperationException("only Ratis' own appender calls this");
    }

    private byte[] call(
            RaftRpcRequestProto header, String method, OutboundMessage request, Duration deadline)
            throws IOException {
        return UnaryPeerCall.await(channels.call(recipient(header), method, request, deadline));
    }

    private static long recipient(RaftRpcRequestProto header) {
        return PeerIds.member(RaftPeerId.valueOf(header.getReplyId()));
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        // A connection finds out by itself that it is broken.
    }

    @Override
    public void close() {
        // The port and the connections are closed by their owners.
    }
}
