package io.leme.machinery.memory;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Divides the gateway's memory among cached objects, the history of changes, and requests.
///
/// Threads: any.
public final class MemoryBudget {
    /// The heap of an idle gateway: schemas, rules and the state of libraries.
    private static final long IDLE_BYTES = 32L << 20;

    private static final long SMALLEST_BYTES = 32L << 20;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    private static final int RETRY_SECONDS = 10;

    private final long totalBytes;
    private final AtomicLong residentBytes = new AtomicLong();
    private final RequestPool requests;

    /// @param nanoTime measures how long requests wait and clients stall
    public MemoryBudget(long totalBytes, LongSupplier nanoTime) {
        this.totalBytes = totalBytes;
        this.requests = new RequestPool(this::requestLimitBytes, LONGEST_WAIT, nanoTime);
    }

    /// The budget of this JVM. It leaves an eighth of the heap to the garbage collector, and a
    /// sixth to a store in the same process or to the responses of another one.
    public static MemoryBudget ofHeap(LongSupplier nanoTime) {
        long heap = Runtime.getRuntime().maxMemory();
        return new MemoryBudget(
                Math.max(SMALLEST_BYTES, heap - heap / 8 - heap / 6 - IDLE_BYTES), nanoTime);
    }

    public long totalBytes() {
        return totalBytes;
    }

    public long residentBytes() {
        return residentBytes.get();
    }

    public long residentLimitBytes() {
        return totalBytes / 4 * 3;
    }

    /// For the histories of all kinds together.
    public long historyLimitBytes() {
        return totalBytes / 32;
    }

    /// The memory that the other parts leave, between an eighth and half of the budget.
    public long requestLimitBytes() {
        return Math.clamp(
                totalBytes - residentBytes() - historyLimitBytes(), totalBytes / 8, totalBytes / 2);
    }

    public RequestPool requests() {
        return requests;
    }

    /// Records memory that can't be refused any more, such as objects that the store has.
    ///
    /// @param bytes negative if it was freed
    public void addResident(long bytes) {
        residentBytes.addAndGet(bytes);
    }

    /// Whether resident memory may grow. Large users of it are stopped first, so that a flood of
    /// one kind leaves room for leases and the like.
    ///
    /// @param heldBytes what the one that wants to grow has already
    public boolean hasRoom(long heldBytes) {
        boolean large = heldBytes > totalBytes / 32;
        return residentBytes() < residentLimitBytes() + (large ? 0 : totalBytes / 24);
    }

    /// The refusal for lack of [#hasRoom].
    public ApiException full(String what) {
        return ApiErrors.tooManyRequests(
                ("the server has no memory for more %s: objects and watches take %d"
                                + " MB; delete some, or raise its heap")
                        .formatted(what, residentBytes() >> 20),
                RETRY_SECONDS);
    }
}
