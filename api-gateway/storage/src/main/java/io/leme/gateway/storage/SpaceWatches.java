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
        /// The store has confirmed the space. No response precedes this.
        ///
        /// @param rewinds how often the store has contradicted what earlier streams have seen, as
        ///   after a return to an older image of its disks
        void onStart(int rewinds);

        void onResponse(byte[] response);

        /// @param failure of the store's client
        void onEnd(RuntimeException failure);
    }
}
