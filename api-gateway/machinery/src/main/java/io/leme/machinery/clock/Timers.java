package io.leme.machinery.clock;

import java.time.Instant;
import java.time.InstantSource;

/// A clock that can schedule actions. The actions must not block.
public interface Timers extends InstantSource {
    Timer schedule(Instant due, Runnable action);

    /// An action that has not run yet.
    interface Timer {
        Instant due();

        void cancel();
    }
}
