package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.function.ToLongBiFunction;

/// Checks that a transaction whose branches are decided fits into the [MemoryLimit], before its
/// first operation runs. It sums the versions that are overwritten or deleted and those that are
/// returned, each as often as an operation touches it. So the sum may be slightly too high, but
/// never too low.
public final class TxnMemoryCheck {
    private final KeyReader keys;
    private final long revision;
    private final MemoryLimit limit;

    /// Sizes of the values that the transaction puts, because its later operations may read them.
    private final NavigableMap<Bytes, Integer> putBytes = new TreeMap<>();

    /// @param revision the current revision of `keys`
    public TxnMemoryCheck(KeyReader keys, long revision, MemoryLimit limit) {
        this.limit = limit;
        this.keys = keys;
        this.revision = revision;
    }

    /// @throws io.leme.store.error.StoreErrorException when the transaction exceeds the limit
    public void check(TxnPath path) {
        if (!path.isSingleKeyOperation()) {
            add(path);
        }
    }

    private void add(TxnPath path) {
        int nested = 0;
        for (TxnOperation operation : path.operations()) {
            switch (operation) {
                case Range range -> add(range, MemoryLimit::ofRead);
                case DeleteRange delete -> add(Range.of(delete.range()), MemoryLimit::ofChange);
                case Put put -> {
                    add(Range.of(KeyInterval.single(put.key())), MemoryLimit::ofChange);
                    putBytes.put(put.key(), put.value().length());
                }
                case Transaction inner -> add(path.nested().get(nested++));
            }
        }
    }

    /// @param cost the memory for a key with the given number of value bytes
    private void add(Range request, ToLongBiFunction<Bytes, Integer> cost) {
        if (request.countOnly() || request.range().isEmpty()) {
            return;
        }
        RangeQuery query = new RangeQuery(keys, request, revision);
        boolean withValues = query.holdsValues();
        ObjIntConsumer<Bytes> add =
                (key, bytes) -> limit.require(cost.applyAsLong(key, withValues ? bytes : 0));
        query.scanCandidates(add);
        putIn(request.range()).forEach(add::accept);
    }

    private NavigableMap<Bytes, Integer> putIn(KeyInterval range) {
        NavigableMap<Bytes, Integer> above = putBytes.tailMap(range.from(), true);
        return range.upperBound().map(until -> above.headMap(until, false)).orElse(above);
    }
}
