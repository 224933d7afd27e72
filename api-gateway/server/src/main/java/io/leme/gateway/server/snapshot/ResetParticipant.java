package io.leme.gateway.server.snapshot;

import java.time.Duration;

/// The state and components of an extension that take part in a snapshot or reset. Its methods are
/// called one at a time.
public interface ResetParticipant {
    /// Has no components and no state.
    ResetParticipant NONE = new ResetParticipant() {};

    /// State that is not in the store, at the time of a snapshot.
    ///
    /// @param bytes the memory that it takes
    record Saved(long bytes, Runnable restore) {}

    /// Whether the components have nothing to do now.
    default boolean isIdle() {
        return true;
    }

    default Saved save() {
        return new Saved(0, () -> {});
    }

    /// Stops the components before a reset.
    ///
    /// @return false if they are still at work after the bound, and go on
    default boolean pause(Duration bound) throws InterruptedException {
        return true;
    }

    /// Lets the paused components go on, whose informers have the restored objects.
    default void resume() {}
}
