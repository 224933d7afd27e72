package io.leme.store.watch;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Counts watchers and streams, for metrics and for the backpressure on writers.
///
/// A watcher is *backlogged* while more than a little waits for its client, although the client
/// reads.
///
/// Threads: any.
final class WatchCounters {
    /// Fewer backlogged watchers never count as a backlog.
    private static final int LEAST_BACKLOGGED = 100;

    final AtomicInteger watchers = new AtomicInteger();
    final AtomicInteger withPrevious = new AtomicInteger();
    final PreviousValueRanges previousValues = new PreviousValueRanges();
    final AtomicInteger unsynced = new AtomicInteger();
    final AtomicInteger streams = new AtomicInteger();
    private final AtomicInteger backlogged = new AtomicInteger();
    private final AtomicLong backlogReads = new AtomicLong();

    WatchHub.Counts counts() {
        return new WatchHub.Counts(watchers.get(), unsynced.get(), streams.get());
    }

    /// @param added 1 for a new watcher, -1 for one that has ended
    void countSelection(EventSelection selection, int added) {
        if (selection.withPrevious()) {
            withPrevious.addAndGet(added);
            previousValues.count(selection.range(), added);
        }
    }

    void addBacklogged(int more) {
        backlogged.addAndGet(more);
    }

    /// The client of backlogged watchers has read.
    void countBacklogRead() {
        backlogReads.incrementAndGet();
    }

    /// Whether at least 100 watchers, and more than half of all, are backlogged.
    boolean isBacklogged() {
        int waiting = backlogged.get();
        return waiting >= LEAST_BACKLOGGED && 2 * waiting > watchers.get();
    }

    /// The number of reads by clients of backlogged watchers; empty unless [#isBacklogged].
    OptionalLong backlogReads() {
        return isBacklogged() ? OptionalLong.of(backlogReads.get()) : OptionalLong.empty();
    }
}
