package io.leme.store.apply;

import io.leme.store.base.Bytes;
import io.leme.store.command.Envelope;
import io.leme.store.command.Result;
import io.leme.store.mvcc.revision.RevisionEvents;
import java.util.List;
import java.util.function.IntConsumer;

/// Listens to the state machine. Called on the apply thread, after data and applied index are
/// stored and the new state is published. Implementations only pass events on to other threads:
/// they must not block or throw.
public interface ApplyObserver {
    /// For a state to which no member listens.
    ApplyObserver NONE = new ApplyObserver() {};

    /// Called before an entry is applied.
    default void applying() {}

    /// Called before the commands of an envelope are executed.
    ///
    /// @return takes the index of each command after its execution
    default IntConsumer executing(Envelope envelope) {
        return _ -> {};
    }

    /// Asked while an entry is applied: whether an event of `key` should have its previous value
    /// even if that takes a read. Neither the state nor a result depends on the answer.
    default boolean needsPreviousValue(Bytes key) {
        return true;
    }

    /// Called with each new revision once, in order, and before [#applied] of the same entry.
    default void changed(List<RevisionEvents> revisions) {}

    /// Called with one result for each command of the envelope, in order.
    default void applied(Envelope envelope, List<Result> results) {}

    default void leaseGranted(long id, long ttlSeconds) {}

    default void leaseRevoked(long id) {}

    /// A member was added, removed or promoted, or its URLs changed.
    default void membersChanged() {}

    /// A user has logged in and got a new token.
    default void loggedIn(String user, String token) {}

    /// All tokens of a user are invalid.
    default void loggedOut(String user) {}

    /// All tokens are invalid.
    default void allLoggedOut() {}

    /// Called before the state is published that is compacted at `revision`. Watchers need no call,
    /// because they notice compactions when they read history.
    default void compacting(long revision) {}

    /// The whole state was replaced by a snapshot. Everything that was cached from it is invalid.
    default void replaced() {}

    /// The revision has advanced without a call of [#changed]. The history has the events.
    default void skippedEvents() {}

    /// The revisions from now on do not continue the earlier ones.
    default void historyBroken() {}

    /// Called after each entry of a standby, including the one that promotes it.
    default void followed() {}
}
