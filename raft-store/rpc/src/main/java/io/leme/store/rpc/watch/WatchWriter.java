package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.store.watch.EventBatch;
import io.leme.store.watch.WatchMessage;

/// Sends the messages of a watch stream to its client.
///
/// Threads: [#start] runs on the thread that opens the stream; all other methods on the hub's.
interface WatchWriter {
    /// The client is not ready while this many bytes wait to be sent.
    int READY_BYTES = 256 * 1024;

    /// @param ready called on any thread when [#isReady] has become true again
    /// @param broken called when a message could not be sent; no later message is sent then
    void start(Metadata headers, Runnable ready, Runnable broken);

    boolean isReady();

    /// See [io.leme.store.watch.WatchSink#hasRoomFor].
    default boolean hasRoomFor(EventBatch events) {
        return true;
    }

    void send(WatchMessage message);

    /// Called on any thread when gRPC reports that the client is ready.
    default void onReady() {}

    /// Called when no more messages follow for now.
    void flush();

    /// Ends the call after all messages that were sent before.
    void end(Status status);
}
