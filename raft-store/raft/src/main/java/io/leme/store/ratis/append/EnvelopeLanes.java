package io.leme.store.ratis.append;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.groupcommit.EntryPacing;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Keeps large envelopes from queueing in the log ahead of small ones. While small envelopes
/// arrive, large ones go to a separate batcher, which lets members process only one large entry at
/// a time. Otherwise all envelopes share a batcher, which keeps more entries in flight for a higher
/// rate.
///
/// Threads: any.
public final class EnvelopeLanes {
    static final int SMALL_BYTES = 16 << 10;
    static final int LARGE_BYTES = 160 << 10;
    private static final int LARGE_ENTRY_BYTES = 512 << 10;
    static final Duration CONTENTION = Duration.ofSeconds(2);

    private final EnvelopeBatcher usual;
    private final EnvelopeBatcher large;
    private final Ticker ticker;
    private volatile long contendedUntilNanos;

    /// Makes an [EntryPacing].
    @FunctionalInterface
    public interface PacingFactory {
        EntryPacing create(long largeBytes, Runnable retry);
    }

    /// @param members number of members
    /// @param log appends one entry
    public EnvelopeLanes(
            IntSupplier members,
            Function<ByteBuffer, CompletableFuture<Outcome>> log,
            Ticker ticker,
            PacingFactory pacing) {
        this.ticker = ticker;
        this.contendedUntilNanos = ticker.nanos();
        this.usual =
                new EnvelopeBatcher(
                        members,
                        log,
                        RatisLog.USUAL_ENVELOPE_BYTES,
                        ticker,
                        retry -> pacing.create(EnvelopeBatcher.LARGE_BYTES, retry));
        this.large =
                new EnvelopeBatcher(
                        members,
                        log,
                        LARGE_ENTRY_BYTES,
                        ticker,
                        retry -> pacing.create(LARGE_BYTES, retry).withoutOverlap());
    }

    /// Calls [EnvelopeBatcher#preferFewEntries] on the lane for ordinary writes.
    boolean preferFewEntries() {
        return usual.preferFewEntries();
    }

    /// The outcome of the entry that contains `envelope`.
    CompletableFuture<Outcome> append(ByteBuffer envelope) {
        if (envelope.remaining() <= SMALL_BYTES) {
            contendedUntilNanos = ticker.nanos() + CONTENTION.toNanos();
        }
        boolean apart =
                envelope.remaining() >= LARGE_BYTES && contendedUntilNanos - ticker.nanos() > 0;
        if (!apart) {
            return usual.append(envelope);
        }
        usual.noteLargeWrite();
        return large.append(envelope);
    }
}
