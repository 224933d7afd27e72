package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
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
    private final Function<TxnOperation, OptionalLong> knownBytes;

    /// Sizes of the values that the transaction puts, because its later operations may read them.
    private final NavigableMap<Bytes, Integer> putBytes = new TreeMap<>();

    /// @param revision the current revision of `keys`
    public TxnMemoryCheck(KeyReader keys, long revision, MemoryLimit limit) {
        this(keys, revision, limit, _ -> OptionalLong.empty());
    }

    /// @param knownBytes what to count for the stored keys of an operation instead of scanning them
    TxnMemoryCheck(
            KeyReader keys,
            long revision,
            MemoryLimit limit,
            Function<TxnOperation, OptionalLong> knownBytes) {
        this.knownBytes = knownBytes;
        this.limit = limit;
        this.keys = keys;
        this.revision = revision;
    }

    public boolean fits(TxnPath path) {
        try {
            add(path);
            return true;
        } catch (StoreErrorException tooMuch) {
            if (tooMuch.error() != StoreError.TOO_MUCH_AT_ONCE) {
                throw tooMuch;
            }
            return false;
        }
    }

    private void add(TxnPath path) {
        int nested = 0;
        for (TxnOperation operation : path.operations()) {
            switch (operation) {
                case Range range -> add(operation, range, MemoryLimit::ofRead);
                case DeleteRange delete ->
                        add(operation, Range.of(delete.range()), MemoryLimit::ofChange);
                case Put put -> {
                    add(operation, Range.of(KeyInterval.single(put.key())), MemoryLimit::ofChange);
                    putBytes.put(put.key(), put.value().length());
                }
                case Transaction inner -> add(path.nested().get(nested++));
            }
        }
    }

    /// @param cost the memory for a key with the given number of value bytes
    private void add(TxnOperation operation, Range request, ToLongBiFunction<Bytes, Integer> cost) {
        if (request.countOnly() || request.range().isEmpty()) {
            return;
        }
        RangeQuery query = new RangeQuery(keys, request, revision);
        boolean withValues = query.holdsValues();
        ObjIntConsumer<Bytes> add =
                (key, bytes) -> limit.require(cost.applyAsLong(key, withValues ? bytes : 0));
        knownBytes
                .apply(operation)
                .ifPresentOrElse(limit::require, () -> query.scanCandidates(add));
        putIn(request.range()).forEach(add::accept);
    }

    private NavigableMap<Bytes, Integer> putIn(KeyInterval range) {
        NavigableMap<Bytes, Integer> above = putBytes.tailMap(range.from(), true);
        return range.upperBound().map(until -> above.headMap(until, false)).orElse(above);
    }
}
