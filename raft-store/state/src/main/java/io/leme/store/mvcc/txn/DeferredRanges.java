package io.leme.store.mvcc.txn;

import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.RangeQuery;
import io.leme.store.mvcc.range.RangeSizes;
import java.util.ArrayList;
import java.util.List;

/// The ranges that the transactions of one entry leave unread, because only the member that answers
/// needs their keys.
///
/// Their results still count towards the [MemoryLimit] of the entry, as on members of releases that
/// read them. An upper bound nearly always shows that the limit is far away.
final class DeferredRanges {
    /// With more operations than this, a range is assumed to hold a key that one of them changes.
    private static final int MAX_COMPARED_OPERATIONS = 256;

    private final KeyReader keys;
    private final RangeSizes sizes;
    private final List<Range> unmeasured = new ArrayList<>();
    private long boundBytes;

    DeferredRanges(KeyReader keys, RangeSizes sizes) {
        this.keys = keys;
        this.sizes = sizes;
    }

    /// Defers a range, unless operations both before and after it may change its keys. Such a range
    /// is read at once, because no revision has that intermediate state.
    ///
    /// @param index the place of `range` in `operations`
    Result run(Range range, List<TxnOperation> operations, int index, Mutation mutation) {
        long revision;
        if (range.revision() > 0) {
            revision = range.revision();
        } else if (mutation.isEmpty()
                || !mayChange(operations.subList(index + 1, operations.size()), range.range())) {
            revision = mutation.revisionSoFar();
        } else if (!mayChange(operations.subList(0, index), range.range())) {
            revision = mutation.revision() - 1;
        } else {
            return new OperationExecutor(keys, mutation).run(range);
        }
        boundBytes += sizes.ofResult(range, keys, mutation.revisionSoFar());
        unmeasured.add(range.atRevision(revision));
        return new Result.DeferredRange(mutation.revisionSoFar(), unmeasured.getLast());
    }

    /// Returns an upper bound for the result of [#measure].
    long boundBytes() {
        return boundBytes;
    }

    /// Returns the exact memory of the results that were deferred since the last call.
    long measure(long current) {
        long bytes = 0;
        for (Range range : unmeasured) {
            bytes += range.countOnly() ? 0 : new RangeQuery(keys, range, current).resultBytes();
        }
        if (bytes < boundBytes / 2) {
            sizes.clear();
        }
        unmeasured.clear();
        boundBytes = 0;
        return bytes;
    }

    private static boolean mayChange(List<TxnOperation> operations, KeyInterval range) {
        return operations.size() > MAX_COMPARED_OPERATIONS
                || operations.stream().anyMatch(operation -> mayChange(operation, range));
    }

    private static boolean mayChange(TxnOperation operation, KeyInterval range) {
        return switch (operation) {
            case Put put -> range.contains(put.key());
            case DeleteRange delete ->
                    range.contains(delete.range().from()) || delete.range().contains(range.from());
            case Range _ -> false;
            case Transaction _ -> true;
        };
    }
}
