package io.leme.store.ratis;

import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerEndpoint;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.leadership.FollowerObserver;
import io.leme.store.ratis.peer.PeerChannels;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.StalledStaging;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Membership by Ratis' joint consensus.
final class RatisMembership implements Membership {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMembership.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    /// Under load a member is always some entries behind.
    private static final long MAX_ENTRIES_BEHIND = 256;

    private final RatisServer server;
    private final StateMachineBridge bridge;
    private final PeerChannels channels;
    private final FollowerObserver observer;
    private final Executor blocking;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    /// The member list is cached, because periodic checks read it many times a second.
    private volatile @Nullable Parsed parsed;

    private record Parsed(RaftConfiguration configuration, List<Peer> peers) {}

    /// @param blocking runs what may block for seconds
    RatisMembership(
            RatisServer server,
            StateMachineBridge bridge,
            PeerChannels channels,
            FollowerObserver observer,
            Executor blocking) {
        this.blocking = blocking;
        this.server = server;
        this.bridge = bridge;
        this.channels = channels;
        this.observer = observer;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Ratis compares members by their ids alone.
    public List<Peer> current() {
        RaftConfiguration configuration = server.division().getRaftConf();
        Parsed last = parsed;
        if (last == null || last.configuration != configuration) {
            last = new Parsed(configuration, parse(configuration));
            parsed = last;
        }
        return last.peers;
    }

    private static List<Peer> parse(RaftConfiguration configuration) {
        List<Peer> peers = new ArrayList<>();
        for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
            boolean learner = role == RaftPeerRole.LISTENER;
            for (RaftPeer peer : configuration.getCurrentPeers(role)) {
                Address at = Address.parse(peer.getAddress());
                peers.add(new Peer(PeerIds.member(peer.getId()), at.host(), at.port(), learner));
            }
        }
        return List.copyOf(peers);
    }

    @Override
    public Set<Long> voters() {
        RaftConfiguration last = server.division().getRaftConf();
        long committed = server.division().getRaftLog().getLastCommittedIndex();
        RaftConfiguration members =
                last.getLogEntryIndex() <= committed
                        ? last
                        : bridge.appliedConfiguration().orElse(last);
        Collection<RaftPeer> before = members.getPreviousPeers();
        return members.getCurrentPeers().stream()
                .filter(voter -> before.isEmpty() || before.contains(voter))
                .map(voter -> PeerIds.member(voter.getId()))
                .collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<Void> change(List<Peer> peers) {
        RaftServer.Division division = server.division();
        SetConfigurationRequest.Arguments arguments =
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInNewConf(withRole(peers, false))
                        .setListenersInNewConf(withRole(peers, true))
                        .setServersInCurrentConf(withRole(current(), false))
                        .setListenersInCurrentConf(withRole(current(), true))
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build();
        SetConfigurationRequest request =
                new SetConfigurationRequest(
                        client,
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        calls.incrementAndGet(),
                        arguments);
        try {
            return division.getRaftServer()
                    .setConfigurationAsync(request)
                    .handle((reply, failure) -> {
                        if (failure != null || !reply.isSuccess()) {
                            LOG.warn(
                                    "members not changed: {}",
                                    String.valueOf(
                                            failure == null ? reply.getException() : failure));
                            throw new StoreErrorException(StoreError.UNHEALTHY);
                        }
                        return null;
                    });
        } catch (IOException stopped) {
            return StoreError.STOPPED.failedFuture();
        }
    }

    private static List<RaftPeer> withRole(List<Peer> peers, boolean learners) {
        return peers.stream()
                .filter(peer -> peer.learner() == learners)
                .map(peer ->
                        RaftPeer.newBuilder()
                                .setId(PeerIds.peer(peer.id()))
                                .setAddress(new Address(peer.host(), peer.port()).toString())
                                .setStartupRole(
                                        learners ? RaftPeerRole.LISTENER : RaftPeerRole.FOLLOWER)
                                .build())
                .toList();
    }

    @Override
    public void skipStalledCatchUp(LongPredicate unwanted) {
        StalledStaging.end(server.division(), peer -> unwanted.test(PeerIds.member(peer)));
    }

    @Override
    public void setAddress(long id, PeerEndpoint endpoint) {
        channels.setAddress(new Member(id, endpoint));
    }

    @Override
    public CompletableFuture<Void> probe(PeerEndpoint endpoint) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        channels.probe(endpoint, PROBE_TIMEOUT);
                    } catch (IOException silent) {
                        throw new CompletionException(silent);
                    }
                },
                blocking);
    }

    @Override
    public double progress(long id) {
        long last = server.division().getRaftLog().getLastCommittedIndex();
        return followers(id).mapToDouble(follower -> progress(follower, last)).max().orElse(0);
    }

    @Override
    public boolean isInSync(long id) {
        long committed = server.division().getRaftLog().getLastCommittedIndex();
        int timeoutMillis = server.division().properties().minRpcTimeoutMs();
        return acknowledged(id) >= Math.max(0, committed - MAX_ENTRIES_BEHIND)
                && followers(id)
                        .anyMatch(
                                it -> it.getLastRpcResponseTime().elapsedTimeMs() < timeoutMillis);
    }

    /// The last entry that a member is known to have; -1 unless this one leads.
    long acknowledged(long id) {
        return followers(id).mapToLong(FollowerInfo::getMatchIndex).max().orElse(-1);
    }

    private Stream<FollowerInfo> followers(long id) {
        return observer.currentTerm().stream()
                .flatMap(term -> term.appenders().stream())
                .map(LogAppender::getFollower)
                .filter(follower -> PeerIds.member(follower.getPeer().getId()) == id);
    }

    private static double progress(FollowerInfo follower, long last) {
        return last <= 0 ? 1 : (double) Math.max(0, follower.getMatchIndex()) / last;
    }

    @Override
    public boolean mayLackVote(long id) {
        RaftConfiguration members = server.division().getRaftConf();
        return members.getLogEntryIndex() > server.division().getRaftLog().getLastCommittedIndex()
                || !members.getPreviousPeers().isEmpty()
                || members.getPeer(PeerIds.peer(id), RaftPeerRole.LISTENER) != null;
    }

    @Override
    public boolean isRemoved(long id) {
        RaftConfiguration members = server.division().getRaftConf();
        long committed = server.division().getRaftLog().getLastCommittedIndex();
        return members.getLogEntryIndex() <= committed
                // Also finds members of the old configuration while members change.
                && members.getPeer(PeerIds.peer(id), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                        == null;
    }

    @Override
    public CompletableFuture<Void> expectRemoval() {
        return server.expectRemoval();
    }
}
