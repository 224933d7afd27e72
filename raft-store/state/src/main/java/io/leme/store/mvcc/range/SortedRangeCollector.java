package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.command.Range;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.revision.KeySink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the keys of a sorted range. The scan has to see all keys, but only as many as the limit
/// are kept, and without their values unless the range is sorted by value.
final class SortedRangeCollector implements KeySink {
    /// Lets a small limit grow by this many keys before they are sorted.
    private static final int SPARE = 64;

    private final boolean sortsValues;
    private final int limit;
    private final Comparator<VersionedKeyValue> order;
    private final List<VersionedKeyValue> firstKeys = new ArrayList<>();
    private long valueBytes;

    /// The last key that the latest sort kept. Keys that do not sort before it are skipped.
    private @Nullable VersionedKeyValue lastKept;

    SortedRangeCollector(Range request, Comparator<VersionedKeyValue> order) {
        this.sortsValues = request.target() == SortTarget.VALUE;
        boolean isLimited = request.limit() > 0 && request.limit() < Integer.MAX_VALUE;
        this.limit = isLimited ? (int) request.limit() + 1 : Integer.MAX_VALUE;
        this.order = order;
    }

    /// Must be called in key order.
    ///
    /// @throws StoreErrorException when the range is sorted by value and the values are too large
    ///   together
    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        Bytes keptValue = sortsValues ? Bytes.from(value) : Bytes.EMPTY;
        var next = new VersionedKeyValue(key, keptValue, create, mod, version, lease);
        if (lastKept != null && order.compare(next, lastKept) >= 0) {
            return;
        }
        firstKeys.add(next);
        if (firstKeys.size() >= 2L * limit + SPARE) {
            var _ = sorted();
        }
        valueBytes += keptValue.length();
        if (valueBytes > MemoryLimit.MAX_BYTES) {
            trimToLimit();
        }
    }

    /// Drops the values beyond the limit. If the remaining ones take more than half of the allowed
    /// bytes, the request is refused, because the collector would soon have to sort again for each
    /// key.
    private void trimToLimit() {
        valueBytes = sorted().stream().mapToLong(kv -> kv.value().length()).sum();
        if (valueBytes > MemoryLimit.MAX_BYTES / 2) {
            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
        }
    }

    /// The first keys in the requested order. If there is a limit, up to one key more than that,
    /// which tells that there are more.
    List<VersionedKeyValue> sorted() {
        // The sort is stable, so ties stay in key order.
        firstKeys.sort(order);
        if (firstKeys.size() > limit) {
            firstKeys.subList(limit, firstKeys.size()).clear();
            lastKept = firstKeys.getLast();
        }
        return firstKeys;
    }
}
