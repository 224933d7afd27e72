package io.leme.gateway.keys.store;

import static io.leme.common.space.LeaseRotation.rotate;

import com.google.protobuf.ByteString;
import io.leme.client.error.StoreException;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Translates the lease IDs of a namespace into those of the store, and back.
///
/// Clients may choose IDs, so each namespace needs all of them. They are rotated by a random
/// offset, which is created with the first lease and which no tenant can read, so none can aim at
/// the ID of another. The rotation keeps 0, the sign, and the order of all IDs below 2^62, because
/// transactions can compare them.
///
/// Threads: any. The first use of an ID other than 0 reads the store.
public final class LeaseIds {
    /// The bound of the IDs that keep their order.
    public static final long ORDERED = 1L << 62;

    /// A stored ID that is never granted, in the place of a lease that the namespace lacks.
    public static final long NEVER_GRANTED = Long.MIN_VALUE;

    private static final long UNKNOWN = -1;

    private final KeyCalls store;
    private final SpaceLayout layout;
    private final RandomGenerator random;
    private volatile long offset = UNKNOWN;
    private boolean reads = true;

    public LeaseIds(KeyCalls store, SpaceLayout layout, RandomGenerator random) {
        this.store = store;
        this.layout = layout;
        this.random = random;
    }

    /// The same IDs with an offset that is stored. It is looked for at the answering member, and
    /// else created, because a restore or a reset may also have removed it.
    ///
    /// @param run runs an operation while the namespace exists
    public CompletableFuture<LeaseIds> prepared(
            Function<RequestOp, CompletableFuture<ResponseOp>> run) {
        LeaseIds known = withoutReads();
        if (known.isKnown()) {
            return CompletableFuture.completedFuture(known);
        }
        var fresh = ByteString.copyFromUtf8(Long.toString(random.nextLong(ORDERED)));
        var create =
                TxnRequest.newBuilder()
                        .addCompare(Operations.createdAt(layout.offset(), 0))
                        .addSuccess(Operations.put(layout.offset(), fresh, 0))
                        .addFailure(Operations.get(layout.offset()));
        return run.apply(Operations.of(read(true)))
                .thenApply(found -> offsetIn(found.getResponseRange()))
                .thenCompose(found ->
                        found != UNKNOWN
                                ? CompletableFuture.completedFuture(found)
                                : run.apply(Operations.of(create.build()))
                                        .thenApply(
                                                done -> offsetAfter(done.getResponseTxn(), fresh)))
                .thenApply(stored -> {
                    known.offset = stored;
                    offset = stored;
                    return known;
                });
    }

    private static long offsetAfter(TxnResponse creation, ByteString fresh) {
        return creation.getSucceeded()
                ? Long.parseLong(fresh.toStringUtf8())
                : offsetIn(creation.getResponses(0).getResponseRange());
    }

    /// The same IDs for work that may not wait. They fail instead of reading the store.
    public LeaseIds withoutReads() {
        var copy = new LeaseIds(store, layout, random);
        copy.offset = offset;
        copy.reads = false;
        return copy;
    }

    private boolean isKnown() {
        return offset != UNKNOWN;
    }

    /// Holds while the offset that [#stored] uses now is the stored one.
    public Compare unchanged() {
        return Compare.newBuilder()
                .setKey(layout.offset())
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(ByteString.copyFromUtf8(Long.toString(offset())))
                .build();
    }

    /// Has the offset read again.
    public void forget() {
        offset = UNKNOWN;
    }

    /// Like [#forget], but reads an offset that is in use at once, so that no call has to.
    public void renew(boolean inUse) {
        try {
            offset = inUse && isKnown() ? load() : UNKNOWN;
        } catch (StoreException unavailable) {
            forget();
        }
    }

    public long stored(long local) {
        return local == 0 ? 0 : rotate(local, offset());
    }

    public long local(long stored) {
        return stored == 0 ? 0 : rotate(stored, -offset());
    }

    /// Without a stored offset no key has a lease, so any will do.
    private long offset() {
        long known = offset;
        return known != UNKNOWN ? known : Math.max(0, load());
    }

    /// An offset never changes, so only its absence needs a round of the quorum.
    private long load() {
        if (!reads) {
            throw KeyErrors.needsThread();
        }
        long local = offsetIn(store.range(read(true)));
        long loaded = local != UNKNOWN ? local : offsetIn(store.range(read(false)));
        offset = loaded;
        return loaded;
    }

    private RangeRequest read(boolean local) {
        return RangeRequest.newBuilder().setKey(layout.offset()).setSerializable(local).build();
    }

    private static long offsetIn(RangeResponse found) {
        return Operations.first(found)
                .map(each -> Long.parseLong(each.getValue().toStringUtf8()))
                .orElse(UNKNOWN);
    }
}
