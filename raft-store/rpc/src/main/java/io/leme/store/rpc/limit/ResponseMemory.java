package io.leme.store.rpc.limit;

import io.leme.store.base.BytePool;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/// The account of the memory in which responses wait until their clients have read them. Each large
/// one is [admitted][#admit] before it is buffered in direct memory; ranges stop earlier, when that
/// memory [#isFull]. Messages on their way to a client in this process, such as the JSON gateway,
/// [hold heap][#holdHeap].
///
/// One connection may fill it. Its unread responses then don't count against other connections, up
/// to a *reserve* of a quarter beyond the limit. A connection has to leave half as much of the
/// reserve free as it holds. The buffers themselves are measured, so responses count while they are
/// still being built.
///
/// Threads: any.
public final class ResponseMemory {
    /// A client has stalled if it reads nothing of a response for this long.
    public static final Duration PATIENCE = Duration.ofSeconds(3);

    /// An account reports changes in steps, so that small responses touch nothing that is shared.
    private static final int STEP_BYTES = BytePool.SMALL_BYTES;

    private final long limitBytes;
    private final long reserveBytes;
    private final LongPredicate exceeds;
    private final LongPredicate fits;
    private final long heapLimitBytes;
    private final AtomicLong unreadBytes = new AtomicLong();
    private final AtomicLong admittedBytes = new AtomicLong();

    /// In the order of their arrival. Its monitor also guards `heapBytes`.
    private final Set<Runnable> waitingForHeap = new LinkedHashSet<>();

    private long heapBytes;

    /// @param exceeds tests whether all buffers together exceed the given number of bytes
    /// @param fits tests whether so many more bytes can be allocated
    public ResponseMemory(
            long limitBytes, LongPredicate exceeds, LongPredicate fits, long heapLimitBytes) {
        this.limitBytes = limitBytes;
        this.reserveBytes = limitBytes / 4;
        this.exceeds = exceeds;
        this.fits = fits;
        this.heapLimitBytes = heapLimitBytes;
    }

    /// Runs `buffering`, unless its `bytes` don't fit beside the buffers and the responses that are
    /// being buffered. Small responses always fit.
    public boolean admit(long bytes, Runnable buffering) {
        if (bytes < BytePool.SMALL_BYTES) {
            buffering.run();
            return true;
        }
        try {
            if (!fits.test(admittedBytes.addAndGet(bytes))) {
                return false;
            }
            buffering.run();
            return true;
        } finally {
            admittedBytes.addAndGet(-bytes);
        }
    }

    /// Whether one more message of any size may hold heap. If not, `retry` runs once when that has
    /// changed, and must not block.
    public boolean hasHeap(Runnable retry) {
        synchronized (waitingForHeap) {
            if (heapBytes >= heapLimitBytes) {
                waitingForHeap.add(retry);
            }
            return heapBytes < heapLimitBytes;
        }
    }

    public HeapHold holdHeap(long bytes) {
        addHeap(bytes);
        var held = new AtomicLong(bytes);
        return () -> addHeap(-held.getAndSet(0));
    }

    private void addHeap(long change) {
        List<Runnable> retries;
        synchronized (waitingForHeap) {
            heapBytes += change;
            if (heapBytes >= heapLimitBytes) {
                return;
            }
            retries = List.copyOf(waitingForHeap);
            waitingForHeap.clear();
        }
        retries.forEach(Runnable::run);
    }

    /// May be closed repeatedly.
    @FunctionalInterface
    public interface HeapHold extends AutoCloseable {
        @Override
        void close();
    }

    /// Whether a large response that belongs to no connection has to be refused.
    public boolean isFull() {
        return isFullFor(0);
    }

    /// Whether only the reserve is left.
    public boolean isAtLimit() {
        return exceeds.test(limitBytes);
    }

    private boolean isFullFor(long heldBytes) {
        long extra = Math.min(reserveBytes - heldBytes / 2, unreadBytes.get() - heldBytes);
        return exceeds.test(limitBytes + Math.max(0, extra));
    }

    /// @param holder is asked on `loop`, once per [#PATIENCE] while it has unread responses
    public Account open(ScheduledExecutorService loop, Holder holder) {
        return new Account(loop, holder);
    }

    /// The part of a connection that holds its unread responses.
    @FunctionalInterface
    public interface Holder {
        /// @param scarce whether to drop the responses that have not moved since the last check
        void checkProgress(boolean scarce);
    }

    /// The unread responses of one connection. Only its event loop changes them.
    public final class Account {
        private final ScheduledExecutorService loop;
        private final Holder holder;
        private long bytes;
        private volatile long reportedBytes;
        private boolean checkDue;

        private Account(ScheduledExecutorService loop, Holder holder) {
            this.loop = loop;
            this.holder = holder;
        }

        public long bytes() {
            return bytes;
        }

        /// @param change is negative for bytes that were sent or dropped
        public void add(long change) {
            bytes += change;
            long rounded = bytes - bytes % STEP_BYTES;
            if (rounded != reportedBytes) {
                unreadBytes.addAndGet(rounded - reportedBytes);
                reportedBytes = rounded;
                scheduleCheck();
            }
        }

        /// Whether this connection has no memory left for another large response.
        public boolean isFull() {
            return isFullFor(reportedBytes);
        }

        /// Whether this connection is using up the reserve of the others. It can do that with
        /// responses that are built without asking [#isFull], such as those of writes.
        public boolean isOverdrawn() {
            return reportedBytes > 0 && exceeds.test(limitBytes + reserveBytes / 2) && isFull();
        }

        private void scheduleCheck() {
            if (!checkDue && reportedBytes > 0) {
                checkDue = true;
                var _ = loop.schedule(this::check, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            }
        }

        private void check() {
            holder.checkProgress(exceeds.test(limitBytes / 3 * 2));
            checkDue = false;
            scheduleCheck();
        }
    }
}
