package io.leme.bench.history;

import static io.leme.testbed.http.HttpProtocol.HTTP_2;

import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.report.Spread;
import java.io.IOException;
import java.util.SplittableRandom;

/// Starts `leme up` on a written history, and measures it.
///
/// @param warmUpRounds come first, and are not reported
/// @param rounds each has a list of the present, a list at a random moment, and the log of a pod
public record HistoryRun(int warmUpRounds, int rounds) {
    public HistoryRun {
        if (warmUpRounds < 0 || rounds < 1) {
            throw new IllegalArgumentException(
                    "--warm-up must be at least 0, and --rounds at least 1");
        }
    }

    /// What a run has found. Times are in milliseconds.
    ///
    /// @param heapBytes after a full collection; -1 if it is not known
    public record Costs(
            long diskBytes,
            long residentBytes,
            long heapBytes,
            Spread present,
            Spread past,
            Spread log) {}

    public Costs measure(HistoryDirectory directory, WrittenHistory history)
            throws IOException, InterruptedException {
        var random = new SplittableRandom();
        double[] present = new double[rounds];
        double[] past = new double[rounds];
        double[] log = new double[rounds];
        try (LocalApiServer server = directory.start();
                HttpConnections api = new HttpConnector(server.endpoint(), HTTP_2).open(1, 1)) {
            var reads = new HistoryReads(api, history.plan().pods());
            for (int round = -warmUpRounds; round < rounds; round++) {
                // The first round that counts overwrites those of the warm-up.
                int index = Math.max(0, round);
                present[index] = reads.listPresent();
                past[index] =
                        reads.listAt(
                                random.nextLong(history.firstRevision(), history.lastRevision()));
                log[index] =
                        reads.log(
                                history.lastingPods()
                                        .get(Math.floorMod(round, history.lastingPods().size())));
            }
            long resident = server.largestResidentBytes();
            return new Costs(
                    DataDirectory.bytes(directory.store()),
                    resident,
                    server.liveHeapBytes(),
                    Spread.of(present),
                    Spread.of(past),
                    Spread.of(log));
        }
    }
}
