package io.leme.store.mvcc.txn;

import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyReader;
import java.util.ArrayList;
import java.util.List;

/// The branch that a transaction takes, and the paths of the transactions nested in that branch. It
/// is decided completely before any operation runs, so a nested compare does not see a put of the
/// outer transaction (etcd: compareToPath).
///
/// @param nested one path for each nested transaction of `operations`, in order
public record TxnPath(boolean succeeded, List<TxnOperation> operations, List<TxnPath> nested) {

    public static TxnPath decide(Transaction txn, KeyReader before) {
        boolean succeeded = allHold(txn.compares(), before);
        List<TxnOperation> operations = succeeded ? txn.success() : txn.failure();

        List<TxnPath> nested = new ArrayList<>();
        for (TxnOperation operation : operations) {
            if (operation instanceof Transaction inner) {
                nested.add(decide(inner, before));
            }
        }
        return new TxnPath(succeeded, operations, nested);
    }

    private static boolean allHold(List<TxnCompare> compares, KeyReader before) {
        for (TxnCompare compare : compares) {
            if (!new CompareEvaluator(compare).holds(before)) {
                return false;
            }
        }
        return true;
    }
}
