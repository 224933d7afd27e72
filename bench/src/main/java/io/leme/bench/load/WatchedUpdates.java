package io.leme.bench.load;

/// Watchers of all keys with previous values, one at each server, as API servers have them. The
/// latency of an event is counted from the time at which its update was due.
public final class WatchedUpdates implements AutoCloseable {
    private final WatchStreams streams;
    private final MeasurementWindow window;

    private WatchedUpdates(WatchStreams streams, MeasurementWindow window) {
        this.streams = streams;
        this.window = window;
    }

    /// Transactions that edit values, which begin with the time at which they were due.
    public static Load updates(Connections connections, KeyGenerator keys) {
        return TxnLoad.of(
                connections,
                keys,
                (sequence, dueAt) -> ValueTimestamp.value(dueAt, keys.editedValue(sequence)));
    }

    /// Creates the watchers. The phases begin when this returns.
    public static WatchedUpdates watch(
            Connections connections, KeyGenerator keys, int watchers, Phases phases)
            throws InterruptedException {
        WatchLoad.EventRecorder recorder = new WatchLoad.EventRecorder(watchers);
        WatchStreams streams =
                WatchStreams.open(connections, watchers, WatchStreams.FlowControl.ALL, recorder);
        try {
            for (int i = 0; i < watchers; i++) {
                streams.create(WatchLoad.ofPrefix(keys).setPrevKv(true).build());
            }
            streams.awaitCreated();
            return new WatchedUpdates(streams, recorder.start(phases));
        } catch (InterruptedException | RuntimeException e) {
            streams.close();
            throw e;
        }
    }

    /// The events of all watchers. Called once.
    public Measurement events() {
        return window.result();
    }

    @Override
    public void close() {
        streams.close();
    }
}
