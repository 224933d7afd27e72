package io.leme.machinery.workqueue;

/// Receives the events of a [WorkQueue], for metrics. Called by any thread, and must not block.
public interface QueueObserver {
    QueueObserver NONE = new QueueObserver() {};

    /// Observes the queues that a thread creates while this is bound, as a server does while it
    /// starts its controllers.
    ScopedValue<Source> SOURCE = ScopedValue.newInstance();

    /// Makes the observers of queues.
    interface Source {
        QueueObserver of(String queue);
    }

    /// A key has begun to wait.
    default void added() {}

    default void taken(long waitedNanos) {}

    /// Waiting keys were removed without being processed.
    default void dropped(int keys) {}

    /// @param done false if the key will come back
    default void processed(long nanos, boolean done) {}
}
