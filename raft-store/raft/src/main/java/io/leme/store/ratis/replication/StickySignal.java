package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/// A signal that is remembered if no thread is waiting: the next wait then ends at once.
///
/// In Ratis such a signal is lost. The thread that applies entries would miss a commit that comes
/// between its check of the commit index and its wait, and sleep for 100 ms while all callers wait.
///
/// Test: `StickySignalTest`.
///
/// Threads: any signals, one waits.
public final class StickySignal extends AwaitForSignal {
    private final Ticker ticker;
    private final UnaryOperator<Duration> pace;
    private final AtomicBoolean signaled = new AtomicBoolean();
    private volatile @Nullable Thread waiting;

    /// @param name of the waiting object
    /// @param pace gives the timeout that is used in place of the caller's
    public StickySignal(Object name, Ticker ticker, UnaryOperator<Duration> pace) {
        super(name);
        this.ticker = ticker;
        this.pace = pace;
    }

    @Override
    public void signal() {
        signaled.set(true);
        Thread known = waiting;
        if (known != null) {
            LockSupport.unpark(known);
        }
    }

    @Override
    public void await() throws InterruptedException {
        while (!await(1, TimeUnit.DAYS)) {
            // Waits on.
        }
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        if (time <= 0) {
            return signaled.getAndSet(false);
        }
        long until = ticker.nanos() + pace.apply(Duration.ofNanos(unit.toNanos(time))).toNanos();
        waiting = Thread.currentThread();
        try {
            while (!signaled.getAndSet(false)) {
                long left = until - ticker.nanos();
                if (left <= 0) {
                    return false;
                }
                LockSupport.parkNanos(this, left);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            return true;
        } finally {
            waiting = null;
        }
    }
}
