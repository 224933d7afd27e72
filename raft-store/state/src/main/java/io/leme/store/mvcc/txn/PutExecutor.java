package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.Put;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Executes a put, alone or as an operation of a transaction.
record PutExecutor(KeyReader keys, Mutation mutation) {
    Result.PutDone run(Put put) {
        StoredVersion current =
                put.prevKv() || put.ignoreValue()
                        ? keys.latest(put.key())
                        : mutation.toReplace(put.key());
        StoredVersion kept = put.ignoreValue() || put.ignoreLease() ? kept(put, current) : current;

        Bytes value = put.ignoreValue() && kept != null ? kept.value() : put.value();
        long lease = put.ignoreLease() && kept != null ? kept.lease() : put.lease();
        if (put.ignoreValue()) {
            mutation.addCopied(value);
        }
        mutation.put(put.key(), value, lease, current);
        return new Result.PutDone(mutation.revision(), previous(put, current));
    }

    /// The version whose value or lease the put keeps. If an earlier operation of the same
    /// transaction has deleted the key, this is the version before the transaction, on which the
    /// precondition was checked. Only an open-ended delete gets that far, and it makes etcd panic.
    private StoredVersion kept(Put put, @Nullable StoredVersion current) {
        StoredVersion kept = current != null ? current : mutation.before(put.key());
        if (kept == null) {
            throw new StoreErrorException(StoreError.KEY_NOT_FOUND);
        }
        return kept;
    }

    private Optional<VersionedKeyValue> previous(Put put, @Nullable StoredVersion current) {
        return put.prevKv()
                        && current != null
                        && mutation.mayReturn(MemoryLimit.ofRead(put.key(), current.valueBytes()))
                ? Optional.of(current.toKeyValue(put.key()))
                : Optional.empty();
    }
}
