package io.leme.store.watch;

import io.leme.store.base.Ticker;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// Limits the processor time of history reads. While entries are applied, each read is followed by
/// a pause of six times its own duration (at most 50 ms), so that watchers of the past, however
/// many there are, take a small part of one processor from writers. Without writes there are no
/// pauses.
///
/// Threads: any may call [#execute]; everything else belongs to the one thread of `reader`.
public final class ThrottledExecutor implements Executor {
    private static final int PAUSE_FACTOR = 6;
    private static final long MOST_PAUSE_NANOS = 50_000_000;

    /// The store counts as busy for this long after an applied entry.
    private static final long BUSY_NANOS = 20_000_000;

    private final Executor reader;
    private final LongSupplier appliedIndex;
    private final Ticker ticker;
    private final LongConsumer pause;
    private long knownIndex;
    private long appliedNanos;

    /// @param reader must have a single thread
    /// @param pause waits for the given number of nanoseconds
    public ThrottledExecutor(
            Executor reader, LongSupplier appliedIndex, Ticker ticker, LongConsumer pause) {
        this.reader = reader;
        this.appliedIndex = appliedIndex;
        this.ticker = ticker;
        this.pause = pause;
        this.knownIndex = appliedIndex.getAsLong();
        this.appliedNanos = ticker.nanos() - BUSY_NANOS;
    }

    @Override
    public void execute(Runnable read) {
        reader.execute(() -> {
            long began = ticker.nanos();
            read.run();
            long ended = ticker.nanos();
            if (isBusy(ended)) {
                pause.accept(Math.min(PAUSE_FACTOR * (ended - began), MOST_PAUSE_NANOS));
            }
        });
    }

    private boolean isBusy(long now) {
        long index = appliedIndex.getAsLong();
        if (index != knownIndex) {
            knownIndex = index;
            appliedNanos = now;
        }
        return now - appliedNanos < BUSY_NANOS;
    }
}
