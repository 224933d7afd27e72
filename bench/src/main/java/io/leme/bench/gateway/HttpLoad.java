package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.ResponseHandler;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;

/// Load of HTTP requests. A request fails unless its status code is 200 or 201.
public final class HttpLoad implements Load {
    private static final int TEXT_BYTES = 300;

    private final HttpConnections connections;
    private final RequestSource source;
    private final LongAdder bytes = new LongAdder();
    private final LongAdder successes = new LongAdder();

    /// Creates and sends the requests.
    public interface RequestSource {
        /// Sends the request with this number in a slot.
        void send(HttpConnections connections, int slot, long number, ResponseHandler handler);

        /// Reads the beginning of a successful response, on the event loop of its connection,
        /// before the next request is sent there.
        default void read(int slot, long number, String response) {}

        /// The number of response bytes that [#read] needs.
        default int readBytes() {
            return 0;
        }
    }

    public HttpLoad(HttpConnections connections, RequestSource source) {
        this.connections = connections;
        this.source = source;
    }

    /// A load of requests without a body.
    public static HttpLoad of(
            HttpConnections connections, HttpMethod method, LongFunction<String> path) {
        return new HttpLoad(
                connections,
                (target, slot, number, handler) ->
                        target.send(slot, method, path.apply(number), handler));
    }

    /// Sends one request after the other in every slot, and measures them.
    public Measurement drive(Phases phases, Runnable onMeasureStart, Runnable onMeasureEnd)
            throws InterruptedException {
        return new LoadDriver(this, new Pace.ClosedLoop(connectionCount()), phases)
                .run(onMeasureStart, onMeasureEnd);
    }

    /// Total size of all response bodies so far.
    long receivedBytes() {
        return bytes.sum();
    }

    /// The number of requests that have succeeded so far, within a measurement or not.
    public long successes() {
        return successes.sum();
    }

    /// The number of slots, because each sends one request at a time.
    @Override
    public int connectionCount() {
        return connections.slots();
    }

    @Override
    public void start(int slot, long sequence, Done done) {
        source.send(connections, slot, sequence, new CountingHandler(slot, sequence, done));
    }

    private final class CountingHandler implements ResponseHandler {
        private final int slot;
        private final long number;
        private final Done done;
        private final StringBuilder beginning = new StringBuilder();
        private final int maxBeginningBytes = Math.max(TEXT_BYTES, source.readBytes());

        CountingHandler(int slot, long number, Done done) {
            this.slot = slot;
            this.number = number;
            this.done = done;
        }

        @Override
        public void part(ByteBuf piece) {
            bytes.add(piece.readableBytes());
            int left = Math.min(maxBeginningBytes - beginning.length(), piece.readableBytes());
            if (left > 0) {
                beginning.append(
                        piece.toString(piece.readerIndex(), left, StandardCharsets.ISO_8859_1));
            }
        }

        @Override
        public void ended(int status) {
            if (status != 200 && status != 201) {
                done.failed(new IOException(status + " " + beginning));
                return;
            }
            if (source.readBytes() > 0) {
                source.read(slot, number, beginning.toString());
            }
            successes.increment();
            done.succeeded();
        }

        @Override
        public void failed(Throwable cause) {
            done.failed(cause);
        }
    }
}
