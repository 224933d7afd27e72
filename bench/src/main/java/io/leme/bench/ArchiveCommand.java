package io.leme.bench;

import io.leme.bench.compare.ClusterUnderTest;
import io.leme.bench.compare.Trial;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.Catalog;
import io.leme.store.archive.format.Timeline;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// `leme bench archive`: measures the lag of an archive under puts at a fixed rate. It lists the
/// archive itself, so the result does not depend on the store's metric.
record ArchiveCommand(CommandLine line) implements BenchCommand {
    private static final int KEYS = 10_000;
    private static final int MAX_IN_FLIGHT = 1000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    int run() throws IOException, InterruptedException {
        var sample = measure(ServerProgram.leme(List.of()), 3);
        return print(new Results(machine(), List.of(sample), List.of()));
    }

    Sample measure(ServerProgram store, int members) throws IOException, InterruptedException {
        var pace = new Pace.OpenLoop(line.number("--rate"), MAX_IN_FLIGHT);
        int bytes = line.number("--value-bytes");
        Phases phases = phases();
        try (var closer = new Closer()) {
            Path root = closer.add(DataDirectory.create(tempDirectory())).path();
            String url = line.optional("--archive-url").orElse(root + "/archive");
            var catalog = new Catalog(closer.add(Buckets.open(url)));
            // A timeline of this run would make restores from a real archive ambiguous.
            if (!catalog.timelines().isEmpty()) {
                throw new IOException(url + " has an archive already; use an empty location");
            }
            var program = store.with("--archive-url=" + url);
            var tested = closer.add(ClusterUnderTest.start(program, members, Network.PLAIN, root));
            if (!Polling.until(TIMEOUT, () -> !catalog.timelines().isEmpty())) {
                throw new IOException("the cluster has archived nothing for a minute");
            }
            Load puts =
                    Loads.put(
                            tested.connections(),
                            KeyGenerator.ofObjects("/archived/", KEYS, bytes));
            System.err.println("warming up for " + phases.warmUp().toSeconds() + " s");
            try (var _ = LoadDriver.start(puts, pace)) {
                Thread.sleep(phases.warmUp());
            }
            System.err.println("measuring for " + phases.measure().toSeconds() + " s");
            var load = closer.add(LoadDriver.start(puts, pace));
            Lags lags = sample(tested.cluster().awaitLeader(), catalog);
            var trial = new Trial(tested, pace, phases, List.of());
            trial.reportRate(load.stop());
            lags.figures().forEach(trial::put);
            return trial.sample("puts of " + bytes + " bytes", 1, Optional.empty());
        }
    }

    /// Goes on after the measured time, until the last sample is archived.
    private Lags sample(LocalMember leader, Catalog catalog)
            throws IOException, InterruptedException {
        Timeline timeline = catalog.timelines().getFirst();
        var lags = new Lags();
        long end = System.nanoTime() + phases().measure().toNanos();
        boolean complete =
                Polling.until(
                        TIMEOUT.plus(phases().measure()),
                        () -> {
                            long now = System.nanoTime();
                            if (now - end < 0) {
                                lags.sent(appliedIndex(leader), now);
                            }
                            catalog.segmentsAfter(
                                    timeline,
                                    lags.lastArrived(),
                                    segment -> {
                                        lags.arrived(segment.last(), System.nanoTime());
                                        return true;
                                    });
                            return now - end >= 0 && !lags.isWaiting();
                        });
        if (!complete) {
            throw new IOException("the archive has not caught up after a minute");
        }
        return lags;
    }

    private static long appliedIndex(LocalMember member) throws IOException {
        var request = StatusRequest.getDefaultInstance();
        var status = member.call(MaintenanceGrpc.getStatusMethod(), request, TIMEOUT);
        return status.value()
                .orElseThrow(() -> new IOException(member + ": " + status))
                .getRaftAppliedIndex();
    }
}
