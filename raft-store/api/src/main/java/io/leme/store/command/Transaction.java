package io.leme.store.command;

import java.util.List;

/// Executes the operations of `success` if all of `compares` hold, otherwise those of `failure`.
/// All changes get the same revision.
public record Transaction(
        List<TxnCompare> compares, List<TxnOperation> success, List<TxnOperation> failure)
        implements Command, TxnOperation {
    public Transaction {
        compares = List.copyOf(compares);
        success = List.copyOf(success);
        failure = List.copyOf(failure);
    }
}
