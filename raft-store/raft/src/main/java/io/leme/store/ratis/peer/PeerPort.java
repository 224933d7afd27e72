package io.leme.store.ratis.peer;

import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.replication.AppendSerializer;
import io.leme.store.ratis.replication.AppendService;
import io.leme.store.ratis.replication.CorrectedAppends;
import io.leme.store.ratis.replication.FollowerCommit;
import io.leme.store.ratis.replication.LineageGuard;
import io.leme.store.ratis.replication.RaftCallFilter;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerSockets;
import io.leme.store.ratis.transport.RatisMessages;
import io.leme.store.ratis.transport.StreamService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ElectionTimers;
import org.apache.ratis.server.impl.LogWriteQueue;
import org.jspecify.annotations.Nullable;

/// The server of the peer port: Ratis' protocol between servers and our [PeerService], nothing
/// else. Ratis' own server would also take writes, changes of the members and the deletion of the
/// group there, from anybody.
///
/// Test: `PeerPortTest`.
public final class PeerPort implements AutoCloseable {
    private final RatisSettings settings;
    private final PeerService service;
    private final PeerEventLoop loop;
    private final PeerChannels channels;
    private final FollowerCommit commits = new FollowerCommit();
    private volatile @Nullable StreamService methods;
    private volatile @Nullable PeerSockets sockets;
    private volatile @Nullable AppendSerializer serializer;

    public PeerPort(
            RatisSettings settings,
            PeerService service,
            PeerEventLoop loop,
            PeerChannels channels) {
        this.loop = loop;
        this.settings = settings;
        this.service = service;
        this.channels = channels;
    }

    /// Called once, before the port opens.
    ///
    /// @param former members whose calls are refused
    /// @param origin of this member's state; empty while it has no data
    /// @param leaderHeard runs for each message with entries and each heartbeat
    public void connect(
            RaftServer.Division division,
            Set<Long> former,
            Supplier<OptionalLong> origin,
            LineageGuard lineage,
            Runnable leaderHeard) {
        commits.connect(division);
        var filter =
                new RaftCallFilter(
                        settings.self(),
                        settings.cluster(),
                        former,
                        origin,
                        lineage,
                        () -> division.getInfo().getCurrentTerm(),
                        channels.traffic()::ofKnown,
                        loop.ticker());
        var turns =
                new AppendSerializer(
                        division, LogWriteQueue::size, LogWriteQueue::isHalfFull, loop.ticker());
        serializer = turns;
        var raft = new RaftService(division, filter, turns);
        var appends =
                new AppendService(
                        new CorrectedAppends(division, leaderHeard),
                        filter,
                        turns,
                        commits,
                        term -> leaderDisconnected(division, term));
        methods =
                (method, caller, stream) -> {
                    Optional<Long> member = caller.flatMap(PeerIds::parseMember);
                    member.flatMap(channels.traffic()::ofKnown).ifPresent(stream::countFor);
                    return switch (method) {
                        case RatisMessages.APPEND_ENTRIES -> appends.accept(stream);
                        case RatisMessages.REQUEST_VOTE -> raft.requestVote(stream);
                        case RatisMessages.START_ELECTION -> raft.startElection(stream);
                        case RatisMessages.INSTALL_SNAPSHOT -> raft.installSnapshot(stream);
                        default -> {
                            lineage.admitCall(stream, division.getInfo().isLeader());
                            yield service.accept(method, member.orElse(0L), stream);
                        }
                    };
                };
    }

    private void leaderDisconnected(RaftServer.Division division, long term) {
        if (division.getInfo().getCurrentTerm() == term) {
            ElectionTimers.leaderDisconnected(
                    division, Duration.ofMillis(settings.timing().electionMillis()));
        }
    }

    public FollowerCommit followerCommit() {
        return commits;
    }

    public void open() throws IOException {
        sockets =
                PeerSockets.open(
                        loop,
                        settings.listeners(),
                        channels.tls(),
                        Objects.requireNonNull(methods));
    }

    /// The addresses of the open port, with the ports that were chosen for port 0.
    public List<Address> addresses() {
        return Objects.requireNonNull(sockets).addresses();
    }

    @Override
    public void close() {
        Optional.ofNullable(sockets).ifPresent(PeerSockets::close);
        Optional.ofNullable(serializer).ifPresent(AppendSerializer::close);
    }
}
