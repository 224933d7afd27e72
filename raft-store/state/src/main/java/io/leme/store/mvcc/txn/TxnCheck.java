package io.leme.store.mvcc.txn;

import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.RevisionWindow;

/// Checks the preconditions of a transaction whose branches are decided, before its first operation
/// runs: in the order of the operations, so the first that fails gives the error (etcd: checkTxn).
public final class TxnCheck {
    private final KeyReader keys;
    private final LeaseTable leases;
    private final RevisionWindow revisions;

    TxnCheck(KeyReader keys, LeaseTable leases, RevisionWindow revisions) {
        this.keys = keys;
        this.leases = leases;
        this.revisions = revisions;
    }

    /// @throws StoreErrorException when the transaction must not run
    void check(TxnPath path) {
        int nested = 0;
        for (TxnOperation operation : path.operations()) {
            switch (operation) {
                case Put put -> checkPut(put);
                case Transaction inner -> check(path.nested().get(nested++));
                case Range range -> revisions.requireReadableInTxn(range.revision());
                case DeleteRange delete -> {}
            }
        }
    }

    private void checkPut(Put put) {
        if (put.lease() != 0 && !leases.exists(put.lease())) {
            throw new StoreErrorException(StoreError.LEASE_NOT_FOUND);
        }
        boolean mustExist = put.ignoreValue() || put.ignoreLease();
        if (mustExist && !keys.exists(put.key())) {
            throw new StoreErrorException(StoreError.KEY_NOT_FOUND);
        }
    }

    /// Checks a transaction that only reads.
    public static void checkRanges(TxnPath path, RevisionWindow revisions) {
        int nested = 0;
        for (TxnOperation operation : path.operations()) {
            switch (operation) {
                case Range range -> revisions.requireReadableInTxn(range.revision());
                case Transaction inner -> checkRanges(path.nested().get(nested++), revisions);
                case Put _, DeleteRange _ -> {}
            }
        }
    }
}
