package io.leme.store.ratis;

import io.leme.store.consensus.ReplicatedState;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Makes the state durable after a number of applied entries, so that a restart replays no more
/// than these and the log can be purged.
///
/// A flush runs on a thread of its own, and the apply thread never waits for it. If the next one
/// becomes due meanwhile, it follows.
final class StateFlusher {
    /// Bytes of entries after which a flush is due, however few they are: a restart reads them all.
    private static final long FLUSH_EVERY_BYTES = 256L << 20;

    private final ReplicatedState state;
    private final Supervisor supervisor;
    private final Executor slow;
    private final int flushEveryEntries;
    private final Runnable flushed;
    private final AtomicBoolean flushing = new AtomicBoolean();

    /// How often a checkpoint has begun to replace the state.
    private final AtomicInteger replacements = new AtomicInteger();

    private long entriesSinceFlush;
    private final AtomicLong bytesSinceFlush = new AtomicLong();

    /// @param slow runs flushes, one after the other
    /// @param flushed runs after each
    StateFlusher(
            ReplicatedState state,
            Supervisor supervisor,
            Executor slow,
            int flushEveryEntries,
            Runnable flushed) {
        this.state = state;
        this.supervisor = supervisor;
        this.slow = slow;
        this.flushEveryEntries = flushEveryEntries;
        this.flushed = flushed;
    }

    /// Called on the apply thread for each entry.
    void applied(int bytes) {
        entriesSinceFlush++;
        long unflushed = bytesSinceFlush.addAndGet(bytes);
        boolean due = entriesSinceFlush >= flushEveryEntries || unflushed >= FLUSH_EVERY_BYTES;
        if (due && flushSoon()) {
            entriesSinceFlush = 0;
        }
    }

    /// Of the entries since the last flush began.
    long unflushedBytes() {
        return bytesSinceFlush.get();
    }

    /// Begins a flush, and returns false if one is running already. Called on any thread.
    boolean flushSoon() {
        if (!flushing.compareAndSet(false, true)) {
            return false;
        }
        bytesSinceFlush.set(0);
        slow.execute(() -> {
            flush();
            flushing.set(false);
            flushed.run();
        });
        return true;
    }

    /// Called when a checkpoint begins to replace the state.
    void replacing() {
        replacements.incrementAndGet();
    }

    void flush() {
        if (supervisor.isClosing()) {
            return;
        }
        int before = replacements.get();
        try {
            state.flush();
        } catch (RuntimeException | Error e) {
            // A state that is closed or replaced during a flush makes itself durable, and reports a
            // failure of that itself.
            if (!supervisor.isClosing() && replacements.get() == before) {
                supervisor.fail("making the state durable", e);
                throw e;
            }
        }
    }
}
