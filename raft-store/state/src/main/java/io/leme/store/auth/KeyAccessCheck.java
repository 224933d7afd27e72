package io.leme.store.auth;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RolePermission.Kind;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/// Checks whether a caller may access the keys that a request touches. A write that returns
/// previous key-values also needs read permission. Attaching a key to a lease needs write
/// permission for all keys of the lease, because they may be deleted together. In a transaction
/// both branches are checked, whichever is executed.
public final class KeyAccessCheck {
    private final AuthState auth;
    private final CallerIdentity caller;
    private final LongFunction<List<Bytes>> keysOfLease;

    public KeyAccessCheck(
            AuthState auth, CallerIdentity caller, LongFunction<List<Bytes>> keysOfLease) {
        this.auth = auth;
        this.caller = caller;
        this.keysOfLease = keysOfLease;
    }

    public Optional<StoreError> refusal(Range range) {
        return auth.refusal(caller, Kind.READ, range.range());
    }

    public Optional<StoreError> refusal(Put put) {
        KeyInterval key = KeyInterval.single(put.key());
        return auth.refusal(caller, Kind.WRITE, key)
                .or(() -> put.lease() == 0 ? Optional.empty() : refusalOfLease(put.lease()))
                .or(() -> put.prevKv() ? auth.refusal(caller, Kind.READ, key) : Optional.empty());
    }

    public Optional<StoreError> refusal(DeleteRange delete) {
        return auth.refusal(caller, Kind.WRITE, delete.range())
                .or(() ->
                        delete.prevKv()
                                ? auth.refusal(caller, Kind.READ, delete.range())
                                : Optional.empty());
    }

    public Optional<StoreError> refusal(Transaction txn) {
        for (TxnCompare compare : txn.compares()) {
            Optional<StoreError> refusal = auth.refusal(caller, Kind.READ, compare.range());
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return refusal(txn.success()).or(() -> refusal(txn.failure()));
    }

    /// Checks revoking a lease or attaching a key to it. A lease may have very many keys, so they
    /// are not read for root.
    public Optional<StoreError> refusalOfLease(long lease) {
        if (auth.refusalToAdminister(caller).isEmpty()) {
            return Optional.empty();
        }
        return keysOfLease.apply(lease).stream()
                .map(key -> auth.refusal(caller, Kind.WRITE, KeyInterval.single(key)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<StoreError> refusal(List<TxnOperation> operations) {
        return operations.stream()
                .map(operation ->
                        switch (operation) {
                            case Range range -> refusal(range);
                            case Put put -> refusal(put);
                            case DeleteRange delete -> refusal(delete);
                            case Transaction inner -> refusal(inner);
                        })
                .flatMap(Optional::stream)
                .findFirst();
    }
}
