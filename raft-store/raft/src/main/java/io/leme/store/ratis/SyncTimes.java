package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.apache.ratis.metrics.Timekeeper;
import org.jspecify.annotations.Nullable;

/// Measures the syncs of one member's log to disk. No write is acknowledged before one of these on
/// a quorum of members.
final class SyncTimes implements Timekeeper {
    private final Ticker ticker;
    private final List<LongConsumer> recorders = new CopyOnWriteArrayList<>();
    private volatile @Nullable Runnable replacement;

    SyncTimes(Ticker ticker) {
        this.ticker = ticker;
    }

    void onSync(LongConsumer recorder) {
        recorders.add(recorder);
    }

    /// Runs this before each flush of the log, which then syncs nothing and is not measured.
    ///
    /// @param unsynced null to sync and measure
    void replaceSyncs(@Nullable Runnable unsynced) {
        replacement = unsynced;
    }

    @Override
    public Context time() {
        Runnable unsynced = replacement;
        if (unsynced != null) {
            unsynced.run();
            return () -> 0;
        }
        long startedNanos = ticker.nanos();
        return () -> {
            long nanosTaken = ticker.nanos() - startedNanos;
            recorders.forEach(recorder -> recorder.accept(nanosTaken));
            return nanosTaken;
        };
    }
}
