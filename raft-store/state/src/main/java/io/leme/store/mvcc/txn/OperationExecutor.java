package io.leme.store.mvcc.txn;

import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import java.util.List;

/// Executes the operations of a transaction whose branches are decided and checked. Each operation
/// sees the effects of the previous ones.
record OperationExecutor(KeyReader keys, Mutation mutation) {
    Result run(TxnOperation operation) {
        return switch (operation) {
            case Put put -> new PutExecutor(keys, mutation).run(put);
            case DeleteRange delete -> new DeleteRangeExecutor(keys, mutation).run(delete);
            case Range range -> read(range);
            case Transaction _ -> throw new IllegalArgumentException("the path is not flattened");
        };
    }

    /// A result for which this member has no memory is only measured.
    private Result.Ranged read(Range range) {
        var query = new RangeQuery(keys, range, mutation.revisionSoFar());
        long bytes = 0;
        Result.Ranged found;
        try {
            found = query.run(new MemoryLimit(mutation.freeResultBytes()));
            for (VersionedKeyValue kv : found.kvs()) {
                bytes += MemoryLimit.ofRead(kv.key(), kv.value().length());
            }
            var _ = mutation.mayReturn(bytes);
        } catch (StoreErrorException failure) {
            if (failure.error() != StoreError.TOO_MUCH_AT_ONCE) {
                throw failure;
            }
            bytes = query.resultBytes();
            found =
                    mutation.mayReturn(bytes)
                            ? query.run()
                            : new Result.Ranged(mutation.revisionSoFar(), List.of(), 0, false);
        }
        mutation.addRead(bytes);
        return found;
    }
}
