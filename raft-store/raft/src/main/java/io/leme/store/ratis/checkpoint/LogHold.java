package io.leme.store.ratis.checkpoint;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/// The entries that one member needs after its checkpoint, and the bounds on keeping them.
///
/// While the link is faster than the writes, the log grows by less than the size of the checkpoint
/// during the copy. So that size is the bound, with [#SPARE_BYTES] for interruptions.
///
/// Threads: any.
final class LogHold {
    static final Duration MAX_IDLE = Duration.ofMinutes(10);
    static final long SPARE_BYTES = 1L << 30;

    private static final long BYTES_BETWEEN_MARKS = 8 << 20;

    /// A member is silent while it verifies its checkpoint, which a slow disk does at this rate.
    private static final long VERIFIED_BYTES_PER_SECOND = 16 << 20;

    private final Ticker ticker;
    private final long maxEntries;

    /// The bytes applied up to some entries. The first is the last one that is not after [#index].
    private final TreeMap<Long, Long> marks = new TreeMap<>();

    private long index;
    private long maxBytes = SPARE_BYTES;
    private Duration maxIdle = MAX_IDLE;
    private long progressNanos;

    /// @param applied the last applied entry, from which on the log is held
    /// @param appliedBytes the sum of the entries up to there, from any beginning
    LogHold(long applied, long appliedBytes, long maxEntries, Ticker ticker) {
        this.ticker = ticker;
        this.maxEntries = maxEntries;
        index = applied;
        marks.put(applied, appliedBytes);
        progressNanos = ticker.nanos();
    }

    /// The first entry that is held.
    synchronized long index() {
        return index;
    }

    synchronized void setCheckpointBytes(long bytes) {
        maxBytes = SPARE_BYTES + bytes;
        maxIdle = MAX_IDLE.plusSeconds(bytes / VERIFIED_BYTES_PER_SECOND);
    }

    synchronized void progressed() {
        progressNanos = ticker.nanos();
    }

    /// Called with the last entry that the member has.
    synchronized void acknowledged(long entry) {
        if (entry > index) {
            index = entry;
            marks.headMap(marks.floorKey(entry)).clear();
            progressed();
        }
    }

    /// Describes the bound that is exceeded, if there is one. Has to be called regularly.
    synchronized Optional<String> check(long applied, long appliedBytes) {
        if (appliedBytes - marks.lastEntry().getValue() >= BYTES_BETWEEN_MARKS) {
            marks.putIfAbsent(applied, appliedBytes);
        }
        if (appliedBytes - marks.firstEntry().getValue() > maxBytes) {
            return Optional.of("it is more than " + maxBytes + " bytes behind");
        }
        if (applied - index > maxEntries) {
            return Optional.of("it is more than " + maxEntries + " entries behind");
        }
        if (ticker.nanos() - progressNanos > maxIdle.toNanos()) {
            return Optional.of("it has made no progress for " + maxIdle.toMinutes() + " minutes");
        }
        return Optional.empty();
    }
}
