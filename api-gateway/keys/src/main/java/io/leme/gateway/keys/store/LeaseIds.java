package io.leme.gateway.keys.store;

import static io.leme.common.space.LeaseRotation.rotate;

import com.google.protobuf.ByteString;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.util.Optional;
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

    /// Makes sure that the offset is stored. A restore or a reset may have removed it.
    public void prepareGrant() {
        var fresh = ByteString.copyFromUtf8(Long.toString(random.nextLong(ORDERED)));
        while (load() == UNKNOWN) {
            var create =
                    TxnRequest.newBuilder()
                            .addCompare(Operations.createdAt(layout.offset(), 0))
                            .addSuccess(Operations.put(layout.offset(), fresh, 0))
                            .build();
            var _ = store.write(KVGrpc.getTxnMethod(), create, Author.NONE);
        }
    }

    /// The same IDs for work that may not wait. They fail instead of reading the store.
    public LeaseIds withoutReads() {
        var copy = new LeaseIds(store, layout, random);
        copy.offset = offset;
        copy.reads = false;
        return copy;
    }

    public boolean isKnown() {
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

    private long load() {
        if (!reads) {
            throw KeyErrors.needsThread();
        }
        Optional<KeyValue> found =
                Operations.first(
                        store.range(RangeRequest.newBuilder().setKey(layout.offset()).build()));
        long loaded =
                found.map(each -> Long.parseLong(each.getValue().toStringUtf8())).orElse(UNKNOWN);
        offset = loaded;
        return loaded;
    }
}
