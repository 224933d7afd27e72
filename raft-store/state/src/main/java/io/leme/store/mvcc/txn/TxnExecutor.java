package io.leme.store.mvcc.txn;

import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import java.util.ArrayList;
import java.util.List;

/// Executes the operations of a transaction whose branches are decided and checked. Each operation
/// sees the effects of the previous ones.
final class TxnExecutor {
    private final KeyReader keys;
    private final Mutation mutation;

    TxnExecutor(KeyReader keys, Mutation mutation) {
        this.keys = keys;
        this.mutation = mutation;
    }

    Result.TxnDone run(TxnPath path) {
        List<Result> responses = responses(path);
        return new Result.TxnDone(mutation.revisionSoFar(), path.succeeded(), responses);
    }

    private List<Result> responses(TxnPath path) {
        List<Result> responses = new ArrayList<>();
        int nested = 0;
        for (TxnOperation operation : path.operations()) {
            responses.add(
                    switch (operation) {
                        case Put put -> new PutExecutor(keys, mutation).run(put);
                        case DeleteRange delete ->
                                new DeleteRangeExecutor(keys, mutation, MemoryLimit.none())
                                        .run(delete);
                        case Range range -> read(range);
                        case Transaction inner -> nested(path.nested().get(nested++));
                    });
        }
        return responses;
    }

    private Result.Ranged read(Range range) {
        Result.Ranged found = new RangeQuery(keys, range, mutation.revisionSoFar()).run();
        mutation.addResult(found.kvs());
        return found;
    }

    /// Like etcd, returns an empty header for a nested transaction.
    private Result.TxnDone nested(TxnPath path) {
        return new Result.TxnDone(0, path.succeeded(), responses(path));
    }
}
