package io.leme.testbed.load;

import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// Watch streams with one connection each, and the watchers on them, assigned in turn.
///
/// One thread creates and closes. The listener is called on the network thread of each connection.
public final class WatchStreams implements AutoCloseable {
    private static final Duration CREATE_TIMEOUT = Duration.ofMinutes(2);

    private final List<RawWatchStream> streams = new ArrayList<>();
    private final Semaphore created = new Semaphore(0);
    private int watchers;

    /// Receives everything that arrives, with the number of the stream. The parser is only valid
    /// during the call.
    public interface Listener {
        void received(int stream, WatchResponseParser parser);

        void failed(Throwable cause);
    }

    /// Responses that the client requests: all, or only the first one until [#readOn] is called.
    public enum FlowControl {
        ALL,
        ONE_MESSAGE
    }

    /// Opens `count` streams to the endpoints of `connections`, in the same order.
    public static WatchStreams open(
            Connections connections, int count, FlowControl reading, Listener listener)
            throws InterruptedException {
        WatchStreams all = new WatchStreams();
        long responses = reading == FlowControl.ALL ? Long.MAX_VALUE : 1;
        for (int i = 0; i < count; i++) {
            all.streams.add(
                    RawWatchStream.open(
                            connections, i, responses, all.new StreamListener(i, listener)));
        }
        return all;
    }

    /// Creates watchers on one stream for each connection, and waits until all are confirmed.
    public static WatchStreams watch(
            Connections connections,
            int watchers,
            IntFunction<WatchCreateRequest> requests,
            Listener listener)
            throws InterruptedException {
        var all =
                open(
                        connections,
                        Math.min(connections.size(), watchers),
                        FlowControl.ALL,
                        listener);
        try {
            IntStream.range(0, watchers).mapToObj(requests).forEach(all::create);
            all.awaitCreated();
            return all;
        } catch (InterruptedException | RuntimeException e) {
            all.close();
            throw e;
        }
    }

    public void create(WatchCreateRequest request) {
        streams.get(watchers % streams.size())
                .send(WatchRequest.newBuilder().setCreateRequest(request).build());
        watchers++;
    }

    /// Waits until the server has confirmed every watcher.
    public void awaitCreated() throws InterruptedException {
        if (!created.tryAcquire(watchers, CREATE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "only %d of %d watchers were created"
                            .formatted(created.availablePermits(), watchers));
        }
        created.release(watchers);
    }

    /// Requests all further responses.
    public void readOn() {
        streams.forEach(RawWatchStream::readOn);
    }

    @Override
    public void close() {
        streams.forEach(RawWatchStream::close);
    }

    private final class StreamListener implements RawWatchStream.Listener {
        private final int number;
        private final Listener listener;

        StreamListener(int number, Listener listener) {
            this.number = number;
            this.listener = listener;
        }

        @Override
        public void onResponse(WatchResponseParser parser) {
            if (parser.created()) {
                created.release();
            }
            if (parser.canceled()) {
                failed(new IllegalStateException("the server cancelled a watcher"));
            }
            listener.received(number, parser);
        }

        @Override
        public void failed(Throwable cause) {
            listener.failed(cause);
        }
    }
}
