package io.leme.gateway.keys.space;

import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceUsage;
import io.leme.wire.space.SpacesGrpc;
import java.time.Duration;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.Nullable;

/// What the store has last said of the size of a key space. The limits are the store's to check;
/// this is for the status of quotas, and for the memory of responses.
///
/// Threads: any.
final class KeyUsage {
    /// Two sweeps renew a reading in this time, while the space is written.
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(8).toNanos();

    /// The prefix and the numbers of a key in a response.
    private static final long KEY_BYTES = 100;

    private final SpaceContext context;
    private final Space space;
    private final LongAccumulator largestPut = new LongAccumulator(Math::max, 0);
    private volatile @Nullable Reading last;
    private volatile boolean written;

    /// Belongs to the thread that sweeps.
    private Amounts reported = Amounts.getDefaultInstance();

    private record Reading(SpaceUsage usage, long nanos) {}

    KeyUsage(SpaceContext context, SpaceLayout layout) {
        this.context = context;
        this.space = Space.newBuilder().setPrefix(layout.space()).build();
    }

    /// @param local whether what the answering member has will do
    SpaceUsage read(boolean local) {
        long nanos = context.nanoTime().getAsLong();
        SpaceUsage usage =
                context.store()
                        .read(
                                SpacesGrpc.getUsageMethod(),
                                space.toBuilder().setSerializable(local).build());
        last = new Reading(usage, nanos);
        return usage;
    }

    /// Has to be called when a write has ended.
    void noteWrite() {
        written = true;
    }

    /// Whether the usage differs from that at the last call. Without a write through this gateway
    /// only the end of a lease can change it unreported.
    boolean sweep() {
        if (!written && reported.getLeases() == 0) {
            return false;
        }
        written = false;
        Amounts before = reported;
        try {
            reported = read(true).getUsed();
        } catch (StoreException | ApiException unavailable) {
            written = true;
        }
        return !reported.equals(before);
    }

    /// Reserves memory for the keys that a stored write may return.
    void reserveFor(RequestOp write, Sender sender) {
        Operations.forEach(
                write, each -> largestPut.accumulate(each.getRequestPut().getValue().size()));
        if (Operations.any(write, KeyCalls::returnsKeys)) {
            SpaceUsage usage = recent(sender);
            long largest = Math.max(usage.getLargestBytes(), largestPut.get()) + KEY_BYTES;
            long all = usage.getUsed().getBytes() + KEY_BYTES * usage.getUsed().getKeys();
            context.store().reserveForWrite(write, largest, Math.max(largest, all), sender);
        }
    }

    private SpaceUsage recent(Sender sender) {
        Reading known = last;
        if (known != null && context.nanoTime().getAsLong() - known.nanos() < MAX_AGE_NANOS) {
            return known.usage();
        }
        if (!sender.mayWait()) {
            throw KeyErrors.needsThread();
        }
        return read(true);
    }
}
