package io.leme.testbed.load;

import java.util.function.Consumer;

/// Sends requests of one kind over a fixed number of connections.
public interface Load {
    int connectionCount();

    /// The number of servers, to which the connections are assigned in turn.
    default int servers() {
        return connectionCount();
    }

    /// Starts request number `sequence` on a connection without blocking. Calls `done` once when it
    /// ends.
    void start(int connection, long sequence, Done done);

    /// Receives the end of a request, on the network thread of its connection.
    interface Done {
        /// The [System#nanoTime] at which the request was due. Asked when the request starts.
        default long dueAt() {
            return System.nanoTime();
        }

        void succeeded();

        void failed(Throwable cause);

        static Done of(Runnable onSuccess, Consumer<Throwable> onFailure) {
            return new Done() {
                @Override
                public void succeeded() {
                    onSuccess.run();
                }

                @Override
                public void failed(Throwable cause) {
                    onFailure.accept(cause);
                }
            };
        }
    }
}
