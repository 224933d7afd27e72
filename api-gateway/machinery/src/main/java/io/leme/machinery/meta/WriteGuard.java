package io.leme.machinery.meta;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A condition on another key, which the store checks in the transaction of a write. It ties the
/// write to what was reserved for it, however long the write is delayed.
///
/// @param key complete key in the store
/// @param revision compared with the key's modRevision, which is 0 if it does not exist
/// @param renewal see [#renewedBy]; null if a failure of the guard is final
public record WriteGuard(
        String key, Relation relation, long revision, @Nullable LongSupplier renewal) {
    /// How the key's modRevision relates to the revision.
    public enum Relation {
        EQUAL,
        AT_MOST
    }

    /// @param revision 0 if the key must not exist
    public static WriteGuard unchanged(String key, long revision) {
        return new WriteGuard(key, Relation.EQUAL, revision, null);
    }

    /// Also holds if the key does not exist.
    public static WriteGuard notWrittenAfter(String key, long revision) {
        return new WriteGuard(key, Relation.AT_MOST, revision, null);
    }

    /// @param newest is asked after a guard of the write has failed. It returns the key's newest
    ///   modRevision, or throws if the write is no longer allowed.
    public WriteGuard renewedBy(LongSupplier newest) {
        return new WriteGuard(key, relation, revision, newest);
    }

    /// The guard for the next attempt.
    public WriteGuard renewed() {
        return renewal == null ? this : new WriteGuard(key, relation, renewal.getAsLong(), renewal);
    }
}
