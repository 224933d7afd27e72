package io.leme.store.watch;

/// Sends messages to a client. Called by the hub's thread only. That may be the apply thread, so a
/// sink must not block.
public interface WatchSink {
    /// False while enough messages are waiting in the transport. The owner of the sink calls
    /// [HubWatchStream#ready] when that is over.
    boolean isReady();

    /// Whether a ready sink has the memory to send `events`. If not, it is not ready until there is
    /// some again.
    default boolean hasRoomFor(EventBatch events) {
        return true;
    }

    /// Sends a message, which may be buffered until the next [#flush].
    void send(WatchMessage message);

    /// Sends buffered messages.
    void flush();

    /// A watcher without fragments ends as compacted at a larger batch. The answer never changes.
    default long maxBatchBytes() {
        return Long.MAX_VALUE;
    }

    /// Returns a value that is equal for the streams of one connection.
    default Object connection() {
        return this;
    }

    /// Allows the client one more request.
    void requestMore();
}
