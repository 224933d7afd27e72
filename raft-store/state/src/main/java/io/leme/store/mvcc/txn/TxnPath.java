package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnCompare.Operand;
import io.leme.store.command.TxnOperation;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.ArrayList;
import java.util.Iterator;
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

    /// The puts, deletions and ranges of this and all nested paths, in the order in which they run.
    List<TxnOperation> flattened() {
        if (nested.isEmpty()) {
            return operations;
        }
        List<TxnOperation> all = new ArrayList<>();
        Iterator<TxnPath> inner = nested.iterator();
        for (TxnOperation operation : operations) {
            all.addAll(
                    operation instanceof Transaction
                            ? inner.next().flattened()
                            : List.of(operation));
        }
        return all;
    }

    /// Builds the result from those of the [#flattened] operations.
    Result.TxnDone result(long revision, List<Result> results) {
        return nested.isEmpty()
                ? new Result.TxnDone(revision, succeeded, results)
                : nest(revision, results.iterator());
    }

    /// Like etcd, gives a nested transaction an empty header.
    private Result.TxnDone nest(long revision, Iterator<Result> results) {
        List<Result> responses = new ArrayList<>();
        Iterator<TxnPath> inner = nested.iterator();
        for (TxnOperation operation : operations) {
            responses.add(
                    operation instanceof Transaction
                            ? inner.next().nest(0, results)
                            : results.next());
        }
        return new Result.TxnDone(revision, succeeded, responses);
    }

    /// A single operation on a single key, which is the usual case, takes no more memory than
    /// without a transaction.
    public boolean isSingleKeyOperation() {
        return operations.size() == 1
                && switch (operations.getFirst()) {
                    case Put _ -> true;
                    case Range range -> range.range().isSingle();
                    case DeleteRange delete -> delete.range().isSingle();
                    case Transaction _ -> false;
                };
    }

    private static boolean allHold(List<TxnCompare> compares, KeyReader before) {
        for (TxnCompare compare : compares) {
            if (!new CompareEvaluator(compare).holds(before)) {
                return false;
            }
        }
        return true;
    }

    /// Evaluates a [TxnCompare] as etcd does (`txn.go`, applyCompare).
    private record CompareEvaluator(TxnCompare compare) {
        private static final StoredVersion MISSING = new StoredVersion(0, 0, 0, 0, 0, Bytes.EMPTY);

        /// Returns whether the compare holds for every key of the range. A missing key is compared
        /// as if all its numbers were 0, except that a compare of values is then false, whatever
        /// its relation.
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
                        case Operand.Lease(long expected) ->
                                Long.compare(version.lease(), expected);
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
}
