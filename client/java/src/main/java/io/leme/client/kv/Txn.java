package io.leme.client.kv;

import java.util.List;
import java.util.stream.Stream;

/// Transaction: conditions, and the operations to run if all of them are true or if one is false,
/// atomically in one revision.
///
/// ```java
/// Txn.when(Compare.unchangedSince(key, modRevision))
///         .then(Operation.put(key, value))
///         .otherwise(Operation.get(key));
/// ```
///
/// @param when true if empty
/// @param then runs if all conditions are true
/// @param otherwise runs if one condition is false
public record Txn(List<Compare> when, List<Operation> then, List<Operation> otherwise) {
    public Txn {
        when = List.copyOf(when);
        then = List.copyOf(then);
        otherwise = List.copyOf(otherwise);
    }

    /// Begins a new transaction. Add conditions to an existing one with [#and].
    public static Txn when(Compare... conditions) {
        return new Txn(List.of(conditions), List.of(), List.of());
    }

    /// A transaction without conditions.
    public static Txn of(Operation... operations) {
        return new Txn(List.of(), List.of(operations), List.of());
    }

    /// Adds conditions.
    public Txn and(Compare... conditions) {
        return new Txn(append(when, conditions), then, otherwise);
    }

    /// Adds operations that run if all conditions are true.
    public Txn then(Operation... operations) {
        return new Txn(when, append(then, operations), otherwise);
    }

    /// Adds operations that run if one condition is false.
    public Txn otherwise(Operation... operations) {
        return new Txn(when, then, append(otherwise, operations));
    }

    private static <T> List<T> append(List<T> earlier, T[] added) {
        return earlier.isEmpty()
                ? List.of(added)
                : Stream.concat(earlier.stream(), Stream.of(added)).toList();
    }

    /// Whether neither branch contains a write.
    public boolean isReadOnly() {
        return readsOnly(then) && readsOnly(otherwise);
    }

    private static boolean readsOnly(List<Operation> operations) {
        Operation.Cases<Boolean> reads =
                new Operation.Cases<>(
                        range -> true,
                        put -> false,
                        delete -> false,
                        nested -> nested.txn().isReadOnly());
        return operations.stream().allMatch(operation -> operation.match(reads));
    }
}
