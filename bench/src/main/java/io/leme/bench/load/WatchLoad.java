package io.leme.bench.load;

import com.google.protobuf.ByteString;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;

/// Load of puts under many watchers of one prefix. An operation is one event at one watcher; its
/// latency is the time from the sending of the put to the receipt of the event.
///
/// There is one watch stream for each connection, and the watchers are spread over the streams.
public final class WatchLoad {
    private final Connections connections;
    private final KeyGenerator keys;
    private final int watchers;

    public WatchLoad(Connections connections, KeyGenerator keys, int watchers) {
        this.connections = connections;
        this.keys = keys;
        this.watchers = watchers;
    }

    public Measurement run(Pace pace, Phases phases, Runnable onMeasureStart, Runnable onMeasureEnd)
            throws InterruptedException {
        int count = Math.min(connections.size(), watchers);
        EventRecorder recorder = new EventRecorder(count);
        try (WatchStreams streams =
                WatchStreams.open(connections, count, WatchStreams.FlowControl.ALL, recorder)) {
            for (int i = 0; i < watchers; i++) {
                streams.create(ofPrefix(keys).build());
            }
            streams.awaitCreated();
            Load stampedPuts = GrpcLoad.of(connections, KVGrpc.getPutMethod(), this::stampedPut);
            MeasurementWindow events = recorder.start(phases);
            Measurement puts =
                    new LoadDriver(stampedPuts, pace, phases).run(onMeasureStart, onMeasureEnd);
            puts.firstFailure().ifPresent(text -> recorder.failed(new IllegalStateException(text)));
            return events.result();
        }
    }

    /// A watcher of all keys, with fragments.
    static WatchCreateRequest.Builder ofPrefix(KeyGenerator keys) {
        ByteString prefix = keys.prefix();
        return WatchCreateRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(Loads.endOfPrefix(prefix))
                .setFragment(true);
    }

    private PutRequest stampedPut(long sequence) {
        return PutRequest.newBuilder()
                .setKey(keys.key(sequence))
                .setValue(ValueTimestamp.value(System.nanoTime(), keys.value(sequence)))
                .build();
    }

    /// Records the latencies of events.
    static final class EventRecorder implements WatchStreams.Listener {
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
