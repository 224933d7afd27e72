package io.leme.bench.load;

import io.leme.wire.rpc.WatchCreateRequest;
import java.util.function.LongSupplier;

/// Load of puts under very many watchers of one key each. Each put matches one of them.
public final class ManyWatchersLoad {
    private static final int FEW_WATCHERS = 10;

    private final Connections connections;
    private final int watchers;
    private final KeyGenerator watched;
    private final KeyGenerator few;

    /// @param puts measured with all watchers
    /// @param putsWithFew measured with ten watchers
    /// @param createSeconds time to create all watchers
    /// @param bytesEach growth of the server's memory for each watcher
    public record Result(
            Measurement puts, Measurement putsWithFew, double createSeconds, double bytesEach) {}

    public ManyWatchersLoad(Connections connections, int watchers, int valueBytes) {
        this.connections = connections;
        this.watchers = watchers;
        this.watched = new KeyGenerator("watched/", watchers, valueBytes);
        this.few = new KeyGenerator("watched/", FEW_WATCHERS, valueBytes);
    }

    /// @param residentBytes reads the memory of the server
    public Result run(
            Pace pace,
            Phases phases,
            LongSupplier residentBytes,
            Runnable onMeasureStart,
            Runnable onMeasureEnd)
            throws InterruptedException {
        FailureListener failures = new FailureListener();
        long before = residentBytes.getAsLong();
        long start = System.nanoTime();
        Measurement withAll;
        double createSeconds;
        double bytesEach;
        try (WatchStreams streams = create(watchers, failures)) {
            createSeconds = (System.nanoTime() - start) / 1e9;
            bytesEach = (double) (residentBytes.getAsLong() - before) / watchers;
            withAll = puts(pace, phases, onMeasureStart, onMeasureEnd);
        }
        Measurement withFew;
        try (WatchStreams streams = create(FEW_WATCHERS, failures)) {
            Phases warm = new Phases(phases.warmUp().dividedBy(4), phases.measure());
            withFew = puts(pace, warm, () -> {}, () -> {});
        }
        return new Result(failures.addTo(withAll), withFew, createSeconds, bytesEach);
    }

    private WatchStreams create(int count, WatchStreams.Listener listener)
            throws InterruptedException {
        WatchStreams streams =
                WatchStreams.open(
                        connections, connections.size(), WatchStreams.FlowControl.ALL, listener);
        for (int i = 0; i < count; i++) {
            streams.create(WatchCreateRequest.newBuilder().setKey(watched.at(i)).build());
        }
        streams.awaitCreated();
        return streams;
    }

    private Measurement puts(
            Pace pace, Phases phases, Runnable onMeasureStart, Runnable onMeasureEnd)
            throws InterruptedException {
        return new LoadDriver(Loads.put(connections, few), pace, phases)
                .run(onMeasureStart, onMeasureEnd);
    }

    private static final class FailureListener implements WatchStreams.Listener {
        private volatile String first = "";

        @Override
        public void received(int stream, WatchResponseParser parser) {}

        @Override
        public void failed(Throwable cause) {
            first = "watch: " + cause;
        }

        Measurement addTo(Measurement measured) {
            return first.isEmpty() ? measured : measured.withFailure(first);
        }
    }
}
