package io.leme.store.ratis;

import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.log.AppliedMarker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.CommitIndex;

/// Replays the entries up to the [AppliedMarker] at the start, without a leader.
///
/// Test: `ReplicationTest`.
final class StartupReplay {
    private static final long NONE = Long.MAX_VALUE;

    private final AppliedMarker marker;
    private final Executor completions;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /// The last entry to apply again; [#NONE] before the start and after the end.
    private volatile long awaited = NONE;

    StartupReplay(AppliedMarker marker, Executor completions) {
        this.marker = marker;
        this.completions = completions;
    }

    /// Called when the log is open. After a power cut it may lack the marked entry; then nothing is
    /// committed here.
    void start(RaftServer.Division division, LongSupplier appliedIndex) {
        LogPosition last = marker.position();
        if (last.index() > appliedIndex.getAsLong()) {
            CommitIndex.advanceIfPresent(division, last.index(), last.term());
        }
        awaited = Math.min(last.index(), division.getRaftLog().getLastCommittedIndex());
        endIfReached(appliedIndex.getAsLong());
    }

    /// Called for each entry that was applied, before the reads that wait for it go on.
    void mark(LogPosition position) {
        marker.advance(position);
    }

    CompletableFuture<Void> done() {
        return done.copy();
    }

    boolean isDone() {
        return done.isDone();
    }

    /// Called after the applied index has moved, because [#start] may have read the one before.
    void endIfReached(long index) {
        if (index >= awaited) {
            awaited = NONE;
            completions.execute(() -> done.complete(null));
        }
    }
}
