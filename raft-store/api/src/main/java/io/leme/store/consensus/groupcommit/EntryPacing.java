package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Decides when the next batch of writes leaves: on each member for its commands, and on the leader
/// for the envelopes of all members.
///
/// A batch has a fixed cost, so it waits while the one before it is with processors and disks, and
/// never because that one is in the network. The *flight* of a batch is the time until its outcome,
/// and its *service time* is the flight without the network's round trip. The *window* is one
/// batch, and one more for each service time in a round trip: so many are in flight, evenly spaced.
/// Busy processors make it smaller.
///
/// A large batch may exceed the window by one, because its fixed cost is negligible. When nothing
/// is in flight, a batch only waits for callers that are known to come ([BatchDelay]).
///
/// While large writes are replicated, a few small batches may be in flight together. Each waits
/// behind a large write in the log, so sending them one by one would add up those waits.
///
/// Guarded by the owner's lock, which the alarm doesn't take.
public final class EntryPacing {
    static final int MAX_WINDOW = 16;

    /// Multiplies the service time while processors are busy, which shrinks the window.
    static final double BUSY_FACTOR = 2.5;

    /// The most that the service time of a member's envelope counts. Its flight includes the wait
    /// on the leader, but its own cost is one call, because the leader joins envelopes into
    /// entries.
    private static final Duration ENVELOPE_SERVICE = Duration.ofNanos(2_500_000);

    /// The shortest round trip at which that limit applies. A shorter one may be due to busy
    /// processors, and more envelopes would only add to their load.
    private static final Duration DISTANT = Duration.ofMillis(10);

    /// A third or later batch leaves only while fewer bytes than this are in flight.
    static final int MAX_BYTES = 4 << 20;

    /// The number of small batches that may be in flight beside large writes, whatever the window.
    static final int BESIDE_LARGE_WRITES = 3;

    /// Small batches may overlap for this long after a large write. The time is short, so that an
    /// occasional large write does not reduce batching.
    static final Duration AFTER_LARGE_WRITE = Duration.ofMillis(100);

    /// Weight of the last flight in their average.
    private static final double WEIGHT = 0.125;

    private final long largeBytes;
    private final Ticker ticker;
    private final DoubleSupplier load;
    private final LongSupplier roundTripNanos;
    private final RetryAlarm alarm;
    private final BatchDelay delay;
    private double maxServiceNanos = Double.POSITIVE_INFINITY;
    private boolean overlaps = true;
    private int batches;
    private long bytes;
    private long lastLeftNanos;
    private double flightNanos;
    private volatile long besideLargeUntilNanos;

    /// @param largeBytes size of a large batch
    /// @param load part of all processors' time that was in use lately
    /// @param roundTripNanos time that a batch spends in the network
    /// @param retry runs, without the owner's lock, when a wait may be over
    public EntryPacing(
            long largeBytes,
            Ticker ticker,
            DoubleSupplier load,
            LongSupplier roundTripNanos,
            BatchDelay.Alarm alarm,
            Runnable retry) {
        this.largeBytes = largeBytes;
        this.ticker = ticker;
        this.load = load;
        this.roundTripNanos = roundTripNanos;
        this.alarm = new RetryAlarm(alarm, retry);
        this.delay = new BatchDelay(ticker, load, alarm, retry);
        this.besideLargeUntilNanos = ticker.nanos();
    }

    /// Makes this the pacing of a member's envelopes, and not that of the leader's entries.
    EntryPacing forEnvelopes() {
        delay.expectRotation();
        maxServiceNanos = (double) ENVELOPE_SERVICE.toNanos();
        return this;
    }

    /// Makes large batches keep the limit of batches in flight. By default they may exceed it by
    /// one.
    public EntryPacing withoutOverlap() {
        overlaps = false;
        return this;
    }

    /// Whether what waits may leave now. If not, a batch completes or `retry` runs.
    ///
    /// @param waiting number of callers
    public boolean mayLeave(long waiting, long waitingBytes) {
        if (batches < BESIDE_LARGE_WRITES
                && !isLarge(bytes + waitingBytes)
                && besideLargeUntilNanos - ticker.nanos() > 0) {
            return true;
        }
        if (batches == 0) {
            return isLarge(waitingBytes) || !delay.shouldWait(waiting);
        }
        if (batches >= 2 && bytes >= MAX_BYTES) {
            return false;
        }
        int window = window();
        if (overlaps && isLarge(waitingBytes) && waitingBytes >= bytes / batches) {
            return batches <= window;
        }
        return batches < window && isDue(window);
    }

    /// Whether so many bytes are worth a batch of their own.
    boolean isLarge(long waitingBytes) {
        return waitingBytes >= largeBytes;
    }

    private int window() {
        long roundTrip = roundTripNanos.getAsLong();
        double serviceNanos = Math.max(1, flightNanos - roundTrip);
        double factor = 1 + BatchDelay.strain(load.getAsDouble()) * (BUSY_FACTOR - 1);
        double spacingNanos = factor * serviceNanos;
        if (roundTrip >= DISTANT.toNanos()) {
            spacingNanos = Math.min(spacingNanos, maxServiceNanos);
        }
        return 1 + (int) Math.min(roundTrip / spacingNanos, MAX_WINDOW - 1);
    }

    private boolean isDue(int window) {
        long nowNanos = ticker.nanos();
        long dueNanos = lastLeftNanos + (long) (flightNanos / window);
        if (dueNanos - nowNanos <= 0) {
            return true;
        }
        alarm.set(nowNanos, dueNanos);
        return false;
    }

    /// Makes the next batch wait for more callers if the processors are busy, because each entry
    /// costs a message to many watchers. The caller needs no lock.
    public void preferFewEntries() {
        if (BatchDelay.strain(load.getAsDouble()) > 0) {
            delay.insist();
        }
    }

    /// Called for each large write that shares the log with these batches. The caller needs no
    /// lock.
    public void noteLargeWrite() {
        besideLargeUntilNanos = ticker.nanos() + AFTER_LARGE_WRITE.toNanos();
    }

    /// Called when a client has sent a batch of its own. Its callers wait in that client for the
    /// answer, so a delay until they come again would only leave all processors idle.
    void clientBatched() {
        delay.skip();
    }

    /// Called when a batch leaves.
    public void left(long batchBytes) {
        batches++;
        bytes += batchBytes;
        lastLeftNanos = ticker.nanos();
    }

    /// Called once for each batch that has left, when it is no longer in flight.
    ///
    /// @param answered number of its callers, which may come again
    /// @param waiting number of callers that wait for the next one
    public void completed(long batchBytes, long leftNanos, long answered, long waiting) {
        batches--;
        bytes -= batchBytes;
        double nanos = ticker.nanos() - leftNanos;
        // A flight of seconds, during an election, must not close the window for long.
        flightNanos =
                flightNanos == 0
                        ? nanos
                        : flightNanos + WEIGHT * (Math.min(nanos, 4 * flightNanos) - flightNanos);
        delay.batchCompleted(answered, leftNanos, waiting);
    }
}
