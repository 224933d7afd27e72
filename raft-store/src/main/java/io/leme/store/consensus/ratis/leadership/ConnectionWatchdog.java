package io.leme.store.consensus.ratis.leadership;

import io.leme.store.consensus.ratis.config.PeerIds;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.Member;
import io.leme.store.consensus.ratis.peer.PeerChannels;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ConnectBackoff;

/// Replaces connections to members that have been silent for long.
///
/// Ratis' connections have no keep-alive. One that was broken by a network partition would only
/// recover when the operating system retransmits, which after a long partition is minutes after its
/// end.
///
/// A leader watches each follower. A member that knows no leader needs votes, and replaces the
/// connections to all others; until then it has them made again and again, because the others may
/// just be starting. [#check] is called on every tick by one thread.
public final class ConnectionWatchdog {
    private static final int MAX_SILENT_TIMEOUTS = 3;

    /// Time that a new connection has to work. Just after the start, and without enough processors,
    /// its TLS handshake takes seconds, and another connection would only add a handshake.
    private static final Duration GRACE = Duration.ofSeconds(10);

    /// Time between two attempts to connect to all others while no leader is known.
    private static final Duration CONNECT = Duration.ofMillis(300);

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    private final RaftServer.Division division;
    private final FollowerObserver observer;
    private final RaftClock clock;
    private final ElectionTimeout timeout;
    private final PeerChannels channels;
    private final Executor closing;
    private final long createdNanos;
    private final Map<RaftPeerId, Long> nextReplacementNanos = new ConcurrentHashMap<>();
    private long leaderKnownNanos;
    private long connectedNanos;

    /// @param channels our own connections, which are replaced together with Ratis'
    /// @param closing runs what may block for seconds: the end of an old connection
    public ConnectionWatchdog(
            RaftServer.Division division,
            FollowerObserver observer,
            RaftClock clock,
            ElectionTimeout timeout,
            PeerChannels channels,
            Executor closing) {
        this.channels = channels;
        this.division = division;
        this.observer = observer;
        this.clock = clock;
        this.timeout = timeout;
        this.closing = closing;
        createdNanos = clock.nanos();
        leaderKnownNanos = createdNanos;
    }

    public void check() {
        long now = clock.nanos();
        if (division.getInfo().getLeaderId() != null) {
            leaderKnownNanos = now;
        } else if (now - connectedNanos >= CONNECT.toNanos()) {
            connectedNanos = now;
            others().forEach(peer -> ConnectBackoff.end(division, peer.getId()));
            channels.endBackoff();
        }
        silentPeers(now).stream()
                .filter(peer -> mayReplace(peer.getId(), now))
                .forEach(peer -> {
                    nextReplacementNanos.put(peer.getId(), now + GRACE.toNanos());
                    closing.execute(() -> replace(peer, now));
                });
    }

    private boolean mayReplace(RaftPeerId peer, long now) {
        return now - nextReplacementNanos.getOrDefault(peer, createdNanos + GRACE.toNanos()) >= 0;
    }

    /// Time without a message after which a connection is replaced.
    private long maxSilenceNanos() {
        return MAX_SILENT_TIMEOUTS * timeout.nanos();
    }

    private List<RaftPeer> others() {
        return division.getRaftConf().getAllPeers().stream()
                .filter(peer -> !peer.getId().equals(division.getId()))
                .toList();
    }

    private List<RaftPeer> silentPeers(long now) {
        if (division.getInfo().isLeader()) {
            LeaderTerm term = observer.lastTerm().orElse(null);
            return others().stream()
                    .filter(peer ->
                            term != null && term.silenceNanos(peer.getId()) > maxSilenceNanos())
                    .toList();
        }
        return now - leaderKnownNanos <= maxSilenceNanos() ? List.of() : others();
    }

    /// Does nothing for a member whose process is down: it needs no new connection yet, and the end
    /// of each old connection disturbs the next one. It is probed again soon.
    private void replace(RaftPeer peer, long now) {
        if (isDown(peer)) {
            nextReplacementNanos.put(peer.getId(), now + RETRY.toNanos());
            return;
        }
        channels.reconnect(PeerIds.member(peer.getId()));
        observer.reconnect(peer.getId());
        division.getRaftServer()
                .getServerRpc()
                .handleException(peer.getId(), new IOException("silent for too long"), true);
    }

    /// Whether the host refuses connections to the port. A partitioned network gives no answer,
    /// which is no refusal.
    private boolean isDown(RaftPeer peer) {
        Address address =
                channels.address(PeerIds.member(peer.getId()))
                        .map(Member::address)
                        .orElseGet(() -> Address.parse(peer.getAddress()));
        try (Socket probe = new Socket()) {
            probe.connect(
                    new InetSocketAddress(address.host(), address.port()),
                    (int) PROBE_TIMEOUT.toMillis());
            return false;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException silent) {
            return false;
        }
    }
}
