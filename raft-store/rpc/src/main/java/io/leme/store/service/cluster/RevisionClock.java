package io.leme.store.service.cluster;

import io.leme.store.base.Ticker;
import io.leme.store.command.Envelope;
import io.leme.store.storage.StateFormat;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The time that this member writes into its envelopes. The time of a state goes back only by a
/// [TimeCorrection], so one envelope from a clock that is ahead would stop it. A member that is not
/// alone uses its clock only as far as a [ClockComparison] has confirmed it:
///
/// - before the first comparison it leaves the time of the state as it is;
/// - if its clock differs from those of the others, it adds the difference;
/// - if its clock has jumped, it counts on from the last comparison until the next one.
///
/// Thread-safe; [#envelopeMillis] takes no lock.
public final class RevisionClock {
    /// Smaller differences and jumps are not corrected.
    static final long TOLERANCE_MILLIS = 1_000;

    private final InstantSource wall;
    private final Ticker ticker;
    private final LongSupplier format;
    private final LongSupplier stateMillis;
    private volatile boolean alone;
    private volatile @Nullable Confirmed confirmed;

    /// The wall clock and the ticker at one moment.
    record Reading(long wallMillis, long nanos) {
        /// What the wall clock shows at a later moment unless it jumps.
        long expectedAt(long laterNanos) {
            return wallMillis + TimeUnit.NANOSECONDS.toMillis(laterNanos - nanos);
        }

        boolean hasJumpedSince(Reading earlier) {
            return Math.abs(wallMillis - earlier.expectedAt(nanos)) > TOLERANCE_MILLIS;
        }
    }

    /// @param offsetMillis the cluster's time minus that of `reading`
    record Confirmed(Reading reading, long offsetMillis) {}

    /// @param format the format of the state
    /// @param stateMillis the time of the last applied entry
    public RevisionClock(
            InstantSource wall, Ticker ticker, LongSupplier format, LongSupplier stateMillis) {
        this.wall = wall;
        this.ticker = ticker;
        this.format = format;
        this.stateMillis = stateMillis;
    }

    /// [Envelope#NO_TIME] until the state has a format with stamps, which shows that all members
    /// can read an envelope with a time.
    public long envelopeMillis() {
        if (format.getAsLong() < StateFormat.STAMPS) {
            return Envelope.NO_TIME;
        }
        return confirmed == null
                ? Math.min(stateMillis(), Envelope.UNKNOWN_TIME)
                : Math.max(Envelope.NO_TIME, millis());
    }

    /// The cluster's time as far as it is known, and until then that of this member.
    public Instant now() {
        return Instant.ofEpochMilli(confirmed == null ? wall.millis() : millis());
    }

    long millis() {
        if (alone) {
            return wall.millis();
        }
        Confirmed last = confirmed;
        if (last == null) {
            return stateMillis();
        }
        Reading now = read();
        long own =
                now.hasJumpedSince(last.reading)
                        ? last.reading.expectedAt(now.nanos)
                        : now.wallMillis;
        return own + last.offsetMillis;
    }

    long stateMillis() {
        return stateMillis.getAsLong();
    }

    Reading read() {
        return new Reading(wall.millis(), ticker.nanos());
    }

    @Nullable Confirmed confirmed() {
        return confirmed;
    }

    /// @param sole whether there is no other voter to compare with
    void confirm(Confirmed next, boolean sole) {
        confirmed = next;
        alone = sole;
    }
}
