package io.leme.store.fairness;

import io.leme.store.command.LimitedSpace;
import org.jspecify.annotations.Nullable;

/// The call for which a request is queued. Threads: any.
public interface Requester {
    /// Stands for the member itself.
    Requester MEMBER = () -> new Flow("(member)", 0);

    /// A longer wait for a turn counts as being held back.
    long HELD_BACK_NANOS = 10_000_000;

    Flow flow();

    default boolean isCancelled() {
        return false;
    }

    /// The key space for which the call is made, if it names one.
    default @Nullable LimitedSpace space() {
        return null;
    }

    /// Called when the request has waited for longer than [#HELD_BACK_NANOS].
    default void heldBack() {}

    /// Finds the call that the current thread handles.
    @FunctionalInterface
    interface Source {
        /// Returns [#MEMBER] outside of a call.
        ///
        /// @param user the authenticated user, or empty
        Requester current(String user);
    }
}
