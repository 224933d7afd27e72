package io.leme.testbed.http;

import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/// Load of HTTP requests. A request fails unless its status code is 200 or 201.
public final class HttpLoad implements Load {

    private final HttpConnections connections;
    private final RequestSource source;
    private final LongAdder bytes = new LongAdder();
    private final LongAdder successes = new LongAdder();

    /// Creates the requests.
    public interface RequestSource {

        OutgoingRequest request(int slot, long number);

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

    /// Sends one request after the other in every slot, and measures them.
    public Measurement drive(Phases phases, Meter meter) throws InterruptedException {
        return new LoadDriver(this, new Pace.ClosedLoop(connectionCount()), phases).run(meter);
    }

    /// Like [#drive(Phases, Meter)], without a warm-up.
    public Measurement drive(Duration length) throws InterruptedException {
        return drive(new Phases(Duration.ZERO, length), Meter.NONE);
    }

    /// The requests with the numbers below `count`.
    public FixedCountRun times(long count) {
        return new FixedCountRun(count, connectionCount(), this::start);
    }

    /// Total size of all response bodies so far.
    public long receivedBytes() {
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
        connections.send(
                slot, source.request(slot, sequence), new CountingHandler(slot, sequence, done));
    }

    private final class CountingHandler extends ExcerptHandler {
        private final int slot;
        private final long number;
        private final Done done;

        CountingHandler(int slot, long number, Done done) {
            super(source.readBytes());
            this.slot = slot;
            this.number = number;
            this.done = done;
        }

        @Override
        public void part(ByteBuf piece) {
            super.part(piece);
            bytes.add(piece.readableBytes());
        }

        @Override
        public void ended(int status) {
            if (status != 200 && status != 201) {
                done.failed(new IOException(status + " " + excerpt()));
                return;
            }
            if (source.readBytes() > 0) {
                source.read(slot, number, beginning());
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
