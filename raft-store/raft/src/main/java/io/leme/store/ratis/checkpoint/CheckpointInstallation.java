package io.leme.store.ratis.checkpoint;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.ratis.config.PeerIds;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CommitIndex;
import org.apache.ratis.server.impl.InstallSnapshotIndex;
import org.apache.ratis.server.protocol.TermIndex;

/// Replaces the state by the leader's when the log of the leader no longer reaches back to it.
///
/// Ratis calls this an installation of a snapshot. A leader whose connection was lost knows nothing
/// of this member any more, and may ask for an installation that is not needed: Ratis would stop
/// this member's log because of it, so it is refused, and the leader learns how much is on disk
/// here.
///
/// Tests: `CheckpointTest`, `ReturningMemberTest`.
///
/// Threads: Ratis' network threads, while no entries are appended.
public final class CheckpointInstallation {
    private final ReplicatedState state;
    private final RaftServer.Division division;
    private final CheckpointFetch checkpoints;
    private final Executor slow;
    private final Runnable flush;
    private final Runnable beforeReceive;

    /// @param slow runs what may block, one after the other
    /// @param flush makes the state durable
    public CheckpointInstallation(
            ReplicatedState state,
            RaftServer.Division division,
            CheckpointFetch checkpoints,
            Executor slow,
            Runnable flush,
            Runnable beforeReceive) {
        this.state = state;
        this.division = division;
        this.checkpoints = checkpoints;
        this.slow = slow;
        this.flush = flush;
        this.beforeReceive = beforeReceive;
    }

    /// Completes with the position of the checkpoint when it is ready to replace the state.
    ///
    /// @param firstInLog first entry of the leader's log
    /// @param running whether the state takes entries
    public CompletableFuture<LogPosition> install(
            RaftPeerId leader, TermIndex firstInLog, BooleanSupplier running) {
        if (isLogEnough(firstInLog) || !running.getAsBoolean()) {
            return CheckpointFetch.refuseAfter(
                    CompletableFuture.runAsync(() -> reportDurable(running), slow));
        }
        InstallSnapshotIndex.acceptAnyLeader(division);
        return truncateConflict(firstInLog)
                .thenCompose(_ ->
                        checkpoints.fetch(
                                PeerIds.member(leader),
                                othersThan(leader),
                                lastBefore(firstInLog),
                                this::receive))
                .whenComplete((position, failure) -> {
                    if (failure != null) {
                        InstallSnapshotIndex.restore(division, firstInLog.getIndex());
                    }
                });
    }

    private List<Long> othersThan(RaftPeerId leader) {
        return division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(leader) && !id.equals(division.getId()))
                .map(PeerIds::member)
                .toList();
    }

    /// Removes an entry that conflicts with the leader's first one, and all after it, as an append
    /// would. Ratis keeps a segment that ends after the snapshot, with entries that were never
    /// committed, and appends nothing to it.
    private CompletableFuture<?> truncateConflict(TermIndex firstInLog) {
        TermIndex own = division.getRaftLog().getTermIndex(firstInLog.getIndex());
        return own == null || own.equals(firstInLog)
                ? CompletableFuture.completedFuture(null)
                : division.getRaftLog().truncate(own.getIndex());
    }

    /// The least index of a useful checkpoint: the one before the leader's log. There is no
    /// checkpoint of an empty state, so it is at least 0.
    private static long lastBefore(TermIndex firstInLog) {
        return Math.max(0, firstInLog.getIndex() - 1);
    }

    /// Whether no entry is missing between the state and the leader's log. Everything before that
    /// log is committed, and this member has it if its own log contains the leader's first entry.
    private boolean isLogEnough(TermIndex firstInLog) {
        long before = lastBefore(firstInLog);
        if (division.getRaftLog().getLastCommittedIndex() >= before) {
            return true;
        }
        if (!division.getRaftLog().contains(firstInLog)) {
            return false;
        }
        TermIndex own = division.getRaftLog().getTermIndex(before);
        if (own != null) {
            CommitIndex.advanceIfPresent(division, before, own.getTerm());
        }
        return true;
    }

    /// Tells Ratis how much of the state is on disk: it passes that on to the leader, which stops
    /// asking then.
    private void reportDurable(BooleanSupplier running) {
        if (running.getAsBoolean()) {
            flush.run();
            division.getRaftLog().updateSnapshotIndex(state.durable().index());
        }
    }

    /// The state has to own the checkpoint before Ratis hears of it, because Ratis deletes the log
    /// then.
    private CompletableFuture<Void> receive(Path checkpoint) {
        return CompletableFuture.runAsync(
                () -> {
                    beforeReceive.run();
                    state.receive(checkpoint);
                },
                slow);
    }
}
