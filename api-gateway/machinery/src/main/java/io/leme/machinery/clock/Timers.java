package io.leme.machinery.clock;

/// A monotonic clock that can schedule actions. The actions must not block.
public interface Timers {
    MonotonicTime now();

    Timer schedule(MonotonicTime due, Runnable action);

    /// An action that has not run yet.
    interface Timer {
        MonotonicTime due();

        void cancel();
    }
}
