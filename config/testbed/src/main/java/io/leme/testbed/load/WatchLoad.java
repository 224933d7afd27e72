package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.WatchCreateRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// Watchers of one prefix. An operation is one event at one watcher, and its latency is measured
/// from the time in the first 8 bytes of its value.
public record WatchLoad(WatchStreams streams, MeasurementWindow window) implements AutoCloseable {
    /// Measures the events of puts, from the time each put was sent.
    public static Measurement measure(
            Connections connections,
            KeyGenerator keys,
            int watchers,
            Pace pace,
            Phases phases,
            Meter meter)
            throws InterruptedException {
        Load puts =
                GrpcLoad.of(
                        connections,
                        KVGrpc.getPutMethod(),
                        sequence ->
                                Loads.putRequest(
                                        keys.key(sequence),
                                        stamped(System.nanoTime(), keys.value(sequence))));
        try (WatchLoad load = open(connections, ofPrefix(keys).build(), watchers, phases)) {
            Optional<String> failure = new LoadDriver(puts, pace, phases).run(meter).firstFailure();
            Measurement events = load.events();
            return failure.map(events::withFailure).orElse(events);
        }
    }

    /// Creates watchers like those of API servers, for [#updates]. The phases begin on return.
    public static WatchLoad withPreviousValues(
            Connections connections, KeyGenerator keys, int watchers, Phases phases)
            throws InterruptedException {
        return open(connections, ofPrefix(keys).setPrevKv(true).build(), watchers, phases);
    }

    private static WatchLoad open(
            Connections connections, WatchCreateRequest request, int watchers, Phases phases)
            throws InterruptedException {
        var recorder = new EventRecorder(Math.min(connections.size(), watchers));
        WatchStreams streams = WatchStreams.watch(connections, watchers, _ -> request, recorder);
        return new WatchLoad(streams, recorder.start(phases));
    }

    /// Transactions that edit values, which begin with the time at which they were due.
    public static Load updates(Connections connections, KeyGenerator keys) {
        return TxnLoad.of(
                connections, keys, (sequence, dueAt) -> stamped(dueAt, keys.editedValue(sequence)));
    }

    /// A watcher of all keys, with fragments.
    public static WatchCreateRequest.Builder ofPrefix(KeyGenerator keys) {
        ByteString prefix = keys.prefix();
        return WatchCreateRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(Loads.endOfPrefix(prefix))
                .setFragment(true);
    }

    /// Replaces the first 8 bytes of `value` by `nanos`. The result has at least these 8 bytes.
    static ByteString stamped(long nanos, ByteString value) {
        byte[] stamped = Arrays.copyOf(value.toByteArray(), Math.max(Long.BYTES, value.size()));
        ByteBuffer.wrap(stamped).putLong(nanos);
        return UnsafeByteOperations.unsafeWrap(stamped);
    }

    /// The events of all watchers. Called once.
    public Measurement events() {
        return window.result();
    }

    @Override
    public void close() {
        streams.close();
    }

    /// Records the latencies of events.
    private static final class EventRecorder implements WatchStreams.Listener {
        private final int connectionCount;

        /// Replaced when all watchers are created; there are no puts before that.
        private volatile MeasurementWindow window;

        EventRecorder(int connectionCount) {
            this.connectionCount = connectionCount;
            Phases never = new Phases(Duration.ofDays(1), Duration.ofDays(1));
            window = new MeasurementWindow(System.nanoTime(), never, connectionCount);
        }

        MeasurementWindow start(Phases phases) {
            window = new MeasurementWindow(System.nanoTime(), phases, connectionCount);
            return window;
        }

        @Override
        public void received(int stream, WatchResponseParser parser) {
            if (parser.events() > 0) {
                MeasurementWindow open = window;
                long now = System.nanoTime();
                for (int i = 0; i < parser.events(); i++) {
                    open.succeeded(stream, parser.sentNanos(i), now);
                }
            }
        }

        @Override
        public void failed(Throwable cause) {
            window.failed(cause);
        }
    }
}
