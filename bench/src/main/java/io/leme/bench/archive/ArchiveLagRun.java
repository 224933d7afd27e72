package io.leme.bench.archive;

import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Timeline;
import io.leme.testbed.cluster.ClusterLeader;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.BackgroundLoad;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/// Starts a cluster with an archive, and measures its lag under puts at a fixed rate. Lists the
/// archive itself, so the result does not depend on the store's metric.
public record ArchiveLagRun(int members, Pace.OpenLoop pace, int valueBytes, Phases phases) {
    private static final int KEYS = 10_000;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// The puts after the warm-up, and the lag meanwhile.
    public record Result(Measurement puts, Histogram lagNanos) {
        public double lagMillis(double percentile) {
            return lagNanos.getValueAtPercentile(percentile) / 1e6;
        }
    }

    /// @param url of an archive without timelines; its pieces are left there
    /// @param directory for the members' data
    public Result measure(
            ServerProgram store, String url, Path directory, Consumer<String> progress)
            throws IOException, InterruptedException {
        var keys = KeyGenerator.ofObjects("/archived/", KEYS, valueBytes);
        try (Bucket bucket = Buckets.open(url)) {
            var catalog = new Catalog(bucket);
            // A timeline of this run would make restores from a real archive ambiguous.
            if (!catalog.timelines().isEmpty()) {
                throw new IOException(url + " has an archive already; use an empty location");
            }
            ServerProgram archiving = store.with("--archive-url=" + url);
            try (var cluster = LocalCluster.start(archiving, members, directory, Network.PLAIN);
                    var leader = ClusterLeader.of(cluster.target());
                    var connections = Connections.open(cluster.target(), members)) {
                Timeline timeline = awaitTimeline(catalog);
                Load puts = Loads.put(connections, keys);
                progress.accept("warming up for " + phases.warmUp().toSeconds() + " s");
                try (var _ = BackgroundLoad.start(connections, puts, pace)) {
                    Thread.sleep(phases.warmUp());
                }
                progress.accept("measuring for " + phases.measure().toSeconds() + " s");
                try (var load = BackgroundLoad.start(connections, puts, pace)) {
                    Histogram lag = sample(leader, catalog, timeline);
                    return new Result(load.stop(), lag);
                }
            }
        }
    }

    private static Timeline awaitTimeline(Catalog catalog)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (catalog.timelines().isEmpty()) {
            pause(deadline, "the cluster has archived nothing");
        }
        return catalog.timelines().getFirst();
    }

    /// Goes on after the measured time, until the last sample is archived.
    private Histogram sample(ClusterLeader cluster, Catalog catalog, Timeline timeline)
            throws IOException, InterruptedException {
        int leader = cluster.awaitLeader();
        var samples = new LagSamples();
        long end = System.nanoTime() + phases.measure().toNanos();
        while (System.nanoTime() - end < 0 || samples.isWaiting()) {
            long now = System.nanoTime();
            if (now - end < 0) {
                samples.applied(cluster.appliedIndex(leader), now);
            }
            catalog.segmentsAfter(
                    timeline,
                    samples.archivedIndex(),
                    segment -> {
                        samples.archived(segment.last(), System.nanoTime());
                        return true;
                    });
            pause(end + TIMEOUT.toNanos(), "the archive has not caught up");
        }
        return samples.lagNanos();
    }

    private static void pause(long deadline, String failure)
            throws IOException, InterruptedException {
        if (System.nanoTime() - deadline > 0) {
            throw new IOException(failure + " after " + TIMEOUT.toSeconds() + " s");
        }
        Thread.sleep(SAMPLE_INTERVAL);
    }
}
