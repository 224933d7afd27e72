package io.leme.store.command;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;

/// A condition of a transaction, which must hold for every key of the range.
public record TxnCompare(KeyInterval range, Relation relation, Operand operand) {

    /// The relation between a key's field and the operand. `ALWAYS` stands for unknown result
    /// numbers, which etcd treats as true.
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL,
        ALWAYS
    }

    /// The compared field and the expected value. For a missing key all numbers are 0, and a
    /// compare of values is false.
    public sealed interface Operand {
        record Version(long expected) implements Operand {}

        record CreateRevision(long expected) implements Operand {}

        record ModRevision(long expected) implements Operand {}

        record Value(Bytes expected) implements Operand {}

        record Lease(long expected) implements Operand {}

        /// An unknown target number. Like etcd, treats both sides as equal.
        record Unknown() implements Operand {}
    }
}
