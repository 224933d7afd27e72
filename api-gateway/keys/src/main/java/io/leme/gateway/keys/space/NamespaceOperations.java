package io.leme.gateway.keys.space;

import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.RequestOp;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/// Runs etcd's operations in the key space of one namespace, each in one call of the store.
///
/// Threads: any.
record NamespaceOperations(
        NamespaceGuard guard, KeyTranslation translation, NamespaceLeases leases, KeyUsage usage) {
    /// The store limits the comparisons of a transaction.
    private static final int MAX_CONDITIONS = 8;

    /// Runs an operation on this thread. If it has not run because a lease is missing, that lease
    /// fails only the branch that names it, as in etcd.
    NamespaceKeys.Result run(RequestOp operation, Author author) {
        return guard.attempt(sender -> start(operation, sender), author)
                .orElseGet(() ->
                        guard.await(
                                sender -> start(operation, leases.attachable(), List.of(), sender),
                                author));
    }

    /// Starts an operation on the condition that the namespace owns the leases of its puts.
    CompletableFuture<NamespaceKeys.Result> start(RequestOp operation, Sender sender) {
        List<Compare> owned = new ArrayList<>(0);
        KeyTranslation known = translation.of(sender);
        LongUnaryOperator attachable =
                lease -> {
                    long stored = known.leases().stored(lease);
                    Compare exists = leases.isOwned(lease, stored);
                    if (!owned.contains(exists)) {
                        owned.add(exists);
                    }
                    return stored;
                };
        return start(operation, attachable, owned, sender);
    }

    private CompletableFuture<NamespaceKeys.Result> start(
            RequestOp operation,
            LongUnaryOperator attachable,
            List<Compare> conditions,
            Sender sender) {
        RequestOp stored = translation.of(sender).stored(operation, attachable);
        if (conditions.size() > MAX_CONDITIONS) {
            return NamespaceGuard.unmet();
        }
        if (!Operations.isWrite(stored)) {
            return guard.run(stored, conditions, sender)
                    .thenApply(done -> local(done, translation.of(sender)));
        }
        usage.reserveFor(stored, sender);
        return guard.run(stored, conditions, sender)
                .whenComplete((_, _) -> usage.noteWrite())
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(KeyLimits.explain(failure, guard.name())))
                .thenCompose(done -> written(done, sender));
    }

    /// A write can't be run again, so a thread reads the offset of the leases if that is missing.
    private CompletableFuture<NamespaceKeys.Result> written(
            NamespaceGuard.Done done, Sender sender) {
        try {
            return CompletableFuture.completedFuture(local(done, translation.of(sender)));
        } catch (StoreException unknownOffset) {
            CompletableFuture<NamespaceKeys.Result> again =
                    sender.mayWait()
                            ? CompletableFuture.failedFuture(unknownOffset)
                            : CompletableFuture.supplyAsync(
                                    () -> local(done, translation), Thread::startVirtualThread);
            return again.exceptionallyCompose(_ ->
                    CompletableFuture.failedFuture(
                            KeyErrors.appliedBut("its leases can't be read")));
        }
    }

    private static NamespaceKeys.Result local(
            NamespaceGuard.Done done, KeyTranslation translation) {
        return new NamespaceKeys.Result(translation.local(done.response()), done.revision());
    }
}
