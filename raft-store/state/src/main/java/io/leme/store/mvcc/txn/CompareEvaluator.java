package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnCompare.Operand;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;

/// Evaluates a [TxnCompare] as etcd does (`txn.go`, applyCompare).
final class CompareEvaluator {
    private static final StoredVersion MISSING = new StoredVersion(0, 0, 0, 0, 0, Bytes.EMPTY);

    private final TxnCompare compare;

    CompareEvaluator(TxnCompare compare) {
        this.compare = compare;
    }

    /// Returns whether the compare holds for every key of the range. A missing key is compared as
    /// if all its numbers were 0, except that a compare of values is then false, whatever its
    /// relation.
    boolean holds(KeyReader keys) {
        if (compare.range().isSingle()) {
            StoredVersion version = keys.latest(compare.range().from());
            return version == null ? holdsForMissingKey() : holdsFor(version);
        }
        if (compare.range().isEmpty()) {
            return holdsForMissingKey();
        }
        try (KeyCursor cursor = keys.latest(compare.range())) {
            if (!cursor.next()) {
                return holdsForMissingKey();
            }
            do {
                if (!holdsFor(cursor.version())) {
                    return false;
                }
            } while (cursor.next());
            return true;
        }
    }

    private boolean holdsForMissingKey() {
        return !(compare.operand() instanceof Operand.Value) && holdsFor(MISSING);
    }

    private boolean holdsFor(StoredVersion version) {
        int order =
                switch (compare.operand()) {
                    case Operand.Version(long expected) ->
                            Long.compare(version.version(), expected);
                    case Operand.CreateRevision(long expected) ->
                            Long.compare(version.create(), expected);
                    case Operand.ModRevision(long expected) ->
                            Long.compare(version.mod(), expected);
                    case Operand.Lease(long expected) -> Long.compare(version.lease(), expected);
                    case Operand.Value(Bytes expected) -> version.value().compareTo(expected);
                    case Operand.Unknown() -> 0;
                };
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case ALWAYS -> true;
        };
    }
}
