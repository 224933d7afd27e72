package io.leme.bench.cost;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ProcFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// The counters of all members and of the machine at one moment.
///
/// @param metrics the page of each member
/// @param collectorLogs that of each member
record ClusterCounters(
        long wakeUps,
        long preemptions,
        long compilerNanos,
        double processorSeconds,
        long deviceBytes,
        List<String> metrics,
        List<String> collectorLogs) {

    static ClusterCounters read(
            LocalCluster cluster, MemberThreads threads, List<String> metrics, Path directory)
            throws IOException {
        List<String> logs = new ArrayList<>();
        for (long id : cluster.processIds()) {
            logs.add(Files.readString(CollectorLog.file(directory, id)));
        }
        // The counter of a process would count a whole folio of the page cache for a small write.
        long kibibytes = (long) sum(ProcFiles.read("vmstat"), "pgpgout");
        return new ClusterCounters(
                threads.wakeUps(),
                threads.preemptions(),
                threads.runNanos(Cause.COMPILER),
                cluster.cpuSeconds(),
                kibibytes << 10,
                metrics,
                logs);
    }

    /// How much a metric has grown on each member.
    DoubleStream growth(String metric, ClusterCounters before) {
        return IntStream.range(0, metrics.size())
                .mapToDouble(i -> sum(metrics.get(i), metric) - sum(before.metrics.get(i), metric));
    }

    CollectorLog collectionsSince(ClusterCounters before) {
        return CollectorLog.parse(
                IntStream.range(0, collectorLogs.size())
                        .mapToObj(i ->
                                collectorLogs
                                        .get(i)
                                        .substring(before.collectorLogs.get(i).length()))
                        .collect(Collectors.joining()));
    }

    private static double sum(String page, String name) {
        return page.lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
