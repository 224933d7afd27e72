package io.leme.store.command;

import io.leme.store.error.StoreError;
import java.util.List;
import java.util.Optional;

/// The result of a command or a range. `revision` is the revision in the header of etcd's response;
/// inside a transaction it is that of the operation's own header, by etcd's rule for each kind.
public sealed interface Result {
    record PutDone(long revision, Optional<VersionedKeyValue> previous) implements Result {}

    record Deleted(long revision, long count, List<VersionedKeyValue> previous) implements Result {}

    record Ranged(long revision, List<VersionedKeyValue> kvs, long count, boolean more)
            implements Result {}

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
    record Rejected(StoreError error) implements Result {}
}
