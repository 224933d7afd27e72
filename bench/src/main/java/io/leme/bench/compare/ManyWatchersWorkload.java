package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.WatchResponseParser;
import io.leme.testbed.load.WatchStreams;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.WatchCreateRequest;

/// Puts under one watcher for each key, compared with puts under ten watchers. Each put matches one
/// watcher.
record ManyWatchersWorkload(
        LocalCluster cluster, Connections connections, KeyGenerator watched, KeyGenerator few)
        implements Workload {
    ManyWatchersWorkload(LocalCluster cluster, Connections connections, int watchers, int bytes) {
        this(
                cluster,
                connections,
                new KeyGenerator("watched/", watchers, bytes),
                new KeyGenerator("watched/", 10, bytes));
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        var failures = new FailureListener();
        Load puts = Loads.put(connections, few);
        var creation = new ResourceMeter(cluster);
        creation.start();
        Measurement withAll;
        try (var _ = watch(watched, failures)) {
            creation.stop();
            withAll = new LoadDriver(puts, pace, phases).run(meter);
        }
        try (var _ = watch(few, failures)) {
            Phases warm = new Phases(phases.warmUp().dividedBy(4), phases.measure());
            Measurement withFew = new LoadDriver(puts, pace, warm).run();
            double kibibytes = creation.residentGrowthMebibytes() * 1024;
            return RunResult.of(failures.addTo(withAll))
                    .comparedTo(withFew)
                    .with(Figure.CREATED, creation.seconds())
                    .with(Figure.WATCHER_MEMORY, kibibytes / watched.count());
        }
    }

    private WatchStreams watch(KeyGenerator keys, FailureListener listener)
            throws InterruptedException {
        return WatchStreams.watch(
                connections,
                keys.count(),
                i -> WatchCreateRequest.newBuilder().setKey(keys.at(i)).build(),
                listener);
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
