package io.leme.store.command;

import java.util.ArrayList;
import java.util.List;

/// An operation in a branch of a transaction.
public sealed interface TxnOperation permits Range, Put, DeleteRange, Transaction {
    /// The most compares, and operations of each branch, in a transaction with few keys.
    int FEW = 8;

    /// Whether it only names a few single keys, so that its cost does not depend on other keys.
    default boolean hasFewKeys() {
        return switch (this) {
            case Put _ -> true;
            case Range range -> range.range().isSingle();
            case DeleteRange delete -> delete.range().isSingle();
            case Transaction txn -> isFlatWithFewKeys(txn) || guardsFewKeys(txn);
        };
    }

    private static boolean isFlatWithFewKeys(Transaction txn) {
        return comparesFewKeys(txn.compares())
                && haveFewKeys(txn.success())
                && haveFewKeys(txn.failure());
    }

    /// A gateway puts a guard around each transaction of its clients.
    private static boolean guardsFewKeys(Transaction guard) {
        return guard.failure().isEmpty()
                && guard.success().size() == 1
                && guard.success().getFirst() instanceof Transaction inner
                && comparesFewKeys(guard.compares())
                && isFlatWithFewKeys(inner);
    }

    /// Its puts, in all branches.
    default List<Put> puts() {
        if (this instanceof Transaction txn) {
            List<Put> puts = new ArrayList<>(1);
            txn.success().forEach(each -> puts.addAll(each.puts()));
            txn.failure().forEach(each -> puts.addAll(each.puts()));
            return puts;
        }
        return this instanceof Put put ? List.of(put) : List.of();
    }

    private static boolean comparesFewKeys(List<TxnCompare> compares) {
        for (TxnCompare compare : compares) {
            if (!compare.range().isSingle()) {
                return false;
            }
        }
        return compares.size() <= FEW;
    }

    private static boolean haveFewKeys(List<TxnOperation> branch) {
        for (TxnOperation operation : branch) {
            if (operation instanceof Transaction || !operation.hasFewKeys()) {
                return false;
            }
        }
        return branch.size() <= FEW;
    }
}
