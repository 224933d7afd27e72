package io.leme.store.watch;

import java.util.concurrent.atomic.AtomicInteger;

/// Counts watchers and streams. Threads: any.
final class WatchCounters {
    final AtomicInteger watchers = new AtomicInteger();
    final AtomicInteger withPrevious = new AtomicInteger();
    final PreviousValueRanges previousValues = new PreviousValueRanges();
    final AtomicInteger unsynced = new AtomicInteger();
    final AtomicInteger streams = new AtomicInteger();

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
}
