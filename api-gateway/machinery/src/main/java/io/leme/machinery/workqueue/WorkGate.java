package io.leme.machinery.workqueue;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/// Divides the work of a server into epochs, between which the cluster is reset to a saved state. A
/// unit of work, such as a request or one key of a [WorkQueue], waits while the gate is closed. It
/// can write only in the epoch in which it began, so nothing that was decided before a reset is
/// stored after it, and a reset does not have to wait for slow work.
///
/// Threads: any; one at a time closes and opens the gate.
public final class WorkGate {
    /// Of a server that is never reset. Work passes it without an epoch.
    public static final WorkGate NONE = new WorkGate(false);

    /// The gate of the queues, periodic tasks and stores that a thread creates while this is bound.
    public static final ScopedValue<WorkGate> OF_CONTROLLERS = ScopedValue.newInstance();

    private static final ScopedValue<Epoch> EPOCH = ScopedValue.newInstance();

    private final boolean closable;

    /// Writes share it, and the end of an epoch holds it alone.
    private final ReentrantReadWriteLock writes = new ReentrantReadWriteLock();

    private final AtomicInteger workers = new AtomicInteger();
    private volatile Epoch epoch = new Epoch();
    private volatile boolean armed;

    /// The time between two resets.
    public static final class Epoch {
        private final CountDownLatch begun = new CountDownLatch(1);
        private volatile long firstRevision;
        private volatile boolean over;

        private Epoch() {}

        /// The revision at which the reset before it was complete; 0 in the first epoch.
        public long firstRevision() {
            return firstRevision;
        }

        public boolean isOver() {
            return over;
        }
    }

    public WorkGate() {
        this(true);
    }

    private WorkGate(boolean closable) {
        this.closable = closable;
        epoch.begun.countDown();
    }

    /// Empty on a thread that has not passed a gate, such as that of an informer.
    public static Optional<Epoch> currentEpoch() {
        return EPOCH.isBound() ? Optional.of(EPOCH.get()) : Optional.empty();
    }

    /// Makes a task for another thread a part of the work of this one.
    public static <T> Supplier<T> carry(Supplier<T> task) {
        return currentEpoch()
                .<Supplier<T>>map(
                        current -> () -> ScopedValue.where(EPOCH, current).call(task::get))
                .orElse(task);
    }

    /// Like [#carry], without a result.
    public static Runnable inCurrentEpoch(Runnable task) {
        return currentEpoch()
                .<Runnable>map(current -> () -> ScopedValue.where(EPOCH, current).run(task))
                .orElse(task);
    }

    /// Waits until the gate is open, and does a unit of work.
    public <T, X extends Exception> T pass(ScopedValue.CallableOp<T, X> work)
            throws X, InterruptedException {
        if (!closable) {
            return work.call();
        }
        Epoch present = epoch;
        while (armed && (present.begun.getCount() > 0 || present.over)) {
            present.begun.await();
            present = epoch;
        }
        return ScopedValue.where(EPOCH, present).call(work);
    }

    /// Makes a write to the store.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Conflict if the gate is closed, or has
    ///   been since the work of this thread began
    public <T> T write(Supplier<T> write) {
        if (!armed) {
            return write.get();
        }
        writes.readLock().lock();
        try {
            Epoch own = EPOCH.orElse(epoch);
            if (own.over || own.begun.getCount() > 0) {
                throw ApiErrors.of(
                        StatusReason.CONFLICT,
                        "the cluster was reset while the request was under way");
            }
            return write.get();
        } finally {
            writes.readLock().unlock();
        }
    }

    /// From now on the gate may be closed. Until then it does not keep track of writes.
    public void arm() {
        armed = true;
    }

    /// Ends the epoch. Returns when the writes that the store has been sent are answered.
    public void close() {
        writes.writeLock().lock();
        try {
            Epoch ended = epoch;
            epoch = new Epoch();
            epoch.firstRevision = ended.firstRevision;
            ended.over = true;
        } finally {
            writes.writeLock().unlock();
        }
    }

    /// Begins the next epoch.
    ///
    /// @param firstRevision 0 if the reset has failed
    public void open(long firstRevision) {
        epoch.firstRevision = Math.max(epoch.firstRevision, firstRevision);
        epoch.begun.countDown();
    }

    /// Whether no queue has a key to work on now.
    public boolean isIdle() {
        return workers.get() == 0;
    }

    void countWorkers(int change) {
        if (closable) {
            workers.addAndGet(change);
        }
    }
}
