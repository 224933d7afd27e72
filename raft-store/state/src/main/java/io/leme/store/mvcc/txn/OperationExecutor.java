package io.leme.store.mvcc.txn;

import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.RangeQuery;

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

    private Result.Ranged read(Range range) {
        Result.Ranged found = new RangeQuery(keys, range, mutation.revisionSoFar()).run();
        mutation.addResult(found.kvs());
        return found;
    }
}
