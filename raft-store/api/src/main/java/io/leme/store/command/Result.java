package io.leme.store.command;

import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The result of a command or a range. `revision` is the revision in the header of etcd's response;
/// inside a transaction it is that of the operation's own header, by etcd's rule for each kind.
public sealed interface Result {
    default boolean hasDeferredRanges() {
        return this instanceof DeferredRange
                || (this instanceof TxnDone txn
                        && txn.responses.stream().anyMatch(Result::hasDeferredRanges));
    }

    /// The same result with each [DeferredRange] replaced.
    default Result mapDeferredRanges(Function<DeferredRange, Result> replace) {
        if (this instanceof TxnDone txn) {
            List<Result> responses =
                    txn.responses.stream().map(each -> each.mapDeferredRanges(replace)).toList();
            return new TxnDone(txn.revision, txn.succeeded, responses);
        }
        return this instanceof DeferredRange deferred ? replace.apply(deferred) : this;
    }

    record PutDone(long revision, Optional<VersionedKeyValue> previous) implements Result {}

    record Deleted(long revision, long count, List<VersionedKeyValue> previous) implements Result {}

    record Ranged(long revision, List<VersionedKeyValue> kvs, long count, boolean more)
            implements Result {}

    /// A range of a transaction that apply has not read. The member that answers the caller reads
    /// it.
    ///
    /// @param range names the revision at which its keys were as the transaction saw them
    record DeferredRange(long revision, Range range) implements Result {
        /// The result in the transaction, from that of [#range].
        public Ranged completedBy(Ranged found) {
            return new Ranged(revision, found.kvs, found.count, found.more);
        }
    }

    record TxnDone(long revision, boolean succeeded, List<Result> responses) implements Result {}

    record Compacted(long revision) implements Result {}

    record LeaseGranted(long revision, long id, long ttlSeconds) implements Result {}

    record LeaseRevoked(long revision) implements Result {}

    /// @param known false if an alarm should end that was not raised
    record AlarmSwitched(boolean known) implements Result {}

    record LoggedIn(String token) implements Result {}

    /// The command was applied and returns nothing else.
    record Done(long revision) implements Result {}

    /// The command was refused and had no effect.
    ///
    /// @param facts as in [io.leme.store.error.StoreErrorException]
    record Rejected(StoreError error, String facts) implements Result {
        public Rejected(StoreError error) {
            this(error, "");
        }
    }
}
