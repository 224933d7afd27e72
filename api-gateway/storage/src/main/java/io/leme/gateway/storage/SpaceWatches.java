package io.leme.gateway.storage;

/// Opens streams of the store's Watch service for key spaces. Their messages are bytes, which the
/// gateway can pass on as they are.
///
/// Threads: any.
public interface SpaceWatches {
    /// @param space an encoded `lemepb.Space`
    Call open(byte[] space, Listener listener);

    /// One stream, which ends with its member or connection.
    interface Call {
        /// Waits until the store takes a further request. Does nothing after the end.
        void send(byte[] request) throws InterruptedException;

        /// Allows one more response. None is allowed at first.
        void requestResponse();

        /// The most that the transport holds while no response is allowed.
        int bufferBytes();

        /// Has no effect after the end, and is not reported to the listener.
        void cancel();
    }

    /// Is called by a thread of the network or of the store, and must not block.
    interface Listener {
        /// Only a store that has confirmed the space gets this far.
        void onResponse(byte[] response);

        /// @param failure of the store's client
        void onEnd(RuntimeException failure);
    }
}
