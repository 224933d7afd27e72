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

/// Collects the keys of a sorted range. The scan has to see all keys, but only as many as the limit
/// are kept, and without their values unless the range is sorted by value.
final class SortedRangeCollector implements KeySink {
    private final boolean sortsValues;
    private final TopN<VersionedKeyValue> firstKeys;
    private long valueBytes;

    SortedRangeCollector(Range request, Comparator<VersionedKeyValue> order) {
        this.sortsValues = request.target() == SortTarget.VALUE;
        boolean isLimited = request.limit() > 0 && request.limit() < Integer.MAX_VALUE;
        this.firstKeys =
                new TopN<>(isLimited ? (int) request.limit() + 1 : Integer.MAX_VALUE, order);
    }

    /// Must be called in key order.
    ///
    /// @throws StoreErrorException when the range is sorted by value and the values are too large
    ///   together
    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        Bytes keptValue = sortsValues ? Bytes.from(value) : Bytes.EMPTY;
        firstKeys.add(new VersionedKeyValue(key, keptValue, create, mod, version, lease));
        valueBytes += keptValue.length();
        if (valueBytes > MemoryLimit.MAX_BYTES) {
            trimToLimit();
        }
    }

    /// Drops the values beyond the limit. If the remaining ones take more than half of the allowed
    /// bytes, the request is refused, because the collector would soon have to sort again for each
    /// key.
    private void trimToLimit() {
        valueBytes = firstKeys.sorted().stream().mapToLong(kv -> kv.value().length()).sum();
        if (valueBytes > MemoryLimit.MAX_BYTES / 2) {
            throw new StoreErrorException(StoreError.TOO_MUCH_AT_ONCE);
        }
    }

    /// The first keys in the requested order. If there is a limit, up to one key more than that,
    /// which tells that there are more.
    List<VersionedKeyValue> sorted() {
        return firstKeys.sorted();
    }

    /// Keeps the first `limit` of many elements in the given order, in memory for about twice as
    /// many. Elements that compare as equal stay in the order in which they were added.
    private static final class TopN<T> {
        /// Lets a small limit grow by this many elements before they are sorted.
        private static final int SPARE = 64;

        private final int limit;
        private final Comparator<? super T> order;
        private final List<T> elements = new ArrayList<>();

        TopN(int limit, Comparator<? super T> order) {
            this.limit = limit;
            this.order = order;
        }

        void add(T element) {
            elements.add(element);
            if (elements.size() >= 2L * limit + SPARE) {
                trim();
            }
        }

        private void trim() {
            elements.sort(order);
            if (elements.size() > limit) {
                elements.subList(limit, elements.size()).clear();
            }
        }

        /// Returns the internal list: a caller that changes it must not add elements afterwards.
        List<T> sorted() {
            trim();
            return elements;
        }
    }
}
