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

    /// A load on the same connections, whose requests `sender` starts.
    default Load through(FixedCountRun.Sender sender) {
        return new SentBy(connectionCount(), servers(), sender);
    }

    record SentBy(int connectionCount, int servers, FixedCountRun.Sender sender) implements Load {
        @Override
        public void start(int connection, long sequence, Done done) {
            sender.start(connection, sequence, done);
        }
    }

    /// Receives the end of a request, on the network thread of its connection.
    interface Done {

        /// The [System#nanoTime] at which the request was due. Asked when the request starts.
        default long dueAt() {
            return System.nanoTime();
        }

        void succeeded();

        void failed(Throwable cause);

        static Done of(Runnable onSuccess, Consumer<Throwable> onFailure) {
            return new DoneActions(System.nanoTime(), onSuccess, onFailure);
        }
    }

    record DoneActions(long dueAt, Runnable onSuccess, Consumer<Throwable> onFailure)
            implements Done {
        @Override
        public void succeeded() {
            onSuccess.run();
        }

        @Override
        public void failed(Throwable cause) {
            onFailure.accept(cause);
        }
    }
}
