package io.leme.bench.cost;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ProcFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// The counters of all members and of the machine at one moment.
///
/// @param totals by the labels of their figures
/// @param metrics the page of each member
/// @param collectorLogs that of each member
record ClusterCounters(
        SequencedMap<String, Double> totals,
        long compilerNanos,
        List<String> metrics,
        List<String> collectorLogs) {
    private static final String ALLOCATED = "leme_store_heap_allocated_bytes_total";
    private static final String PROCESSOR = "processor, us";

    static ClusterCounters read(
            LocalCluster cluster, MemberThreads threads, List<String> metrics, Path directory)
            throws IOException {
        List<String> logs = new ArrayList<>();
        for (long id : cluster.processIds()) {
            logs.add(Files.readString(CollectorLog.file(directory, id)));
        }
        String pages = String.join("\n", metrics);
        SequencedMap<String, Double> totals = new LinkedHashMap<>();
        totals.put("wake-ups", threads.sum("voluntary_ctxt_switches"));
        totals.put("preemptions", threads.sum("nonvoluntary_ctxt_switches"));
        totals.put("peer messages", sum(pages, "leme_store_peer_sent_messages_total"));
        totals.put("syncs", sum(pages, "etcd_disk_wal_fsync_duration_seconds_count"));
        // The counter of a process would count a whole folio of the page cache for a small write.
        totals.put("to the device, KB", sum(ProcFiles.read("vmstat"), "pgpgout") * 1.024);
        totals.put(PROCESSOR, cluster.cpuSeconds() * 1e6);
        return new ClusterCounters(totals, threads.runNanos(Cause.COMPILER), metrics, logs);
    }

    /// The figures of the puts since `before`.
    ///
    /// @param next the pages of the next scrape, which show the megabytes that a scrape allocates
    SequencedMap<String, Double> perPut(
            ClusterCounters before, List<String> next, int puts, int leader) {
        SequencedMap<String, Double> figures = new LinkedHashMap<>(totals);
        before.totals.forEach((label, then) -> figures.merge(label, -then, Double::sum));
        double nanos = figures.getOrDefault(PROCESSOR, 0.0) * 1e3;
        figures.replaceAll((_, total) -> total / puts);
        figures.put("  compilers, %", 100 * (compilerNanos - before.compilerNanos) / nanos);
        double[] kilobytes = new double[metrics.size()];
        var logs = new StringBuilder();
        for (int i = 0; i < kilobytes.length; i++) {
            double now = sum(metrics.get(i), ALLOCATED);
            double ofScrape = sum(next.get(i), ALLOCATED) - now;
            kilobytes[i] =
                    Math.max(0, now - sum(before.metrics.get(i), ALLOCATED) - ofScrape) / 1e3;
            logs.append(collectorLogs.get(i).substring(before.collectorLogs.get(i).length()));
        }
        CollectorLog young = CollectorLog.parse(logs.toString());
        figures.put("allocated, KB", Arrays.stream(kilobytes).sum() / puts);
        figures.put("  most on a member, KB", Arrays.stream(kilobytes).max().orElse(0) / puts);
        figures.put("  on the leader, KB", kilobytes[leader] / puts);
        figures.put("promoted, KB", young.promotedBytes() / 1e3 / puts);
        figures.put("longest young pause, ms", young.pauseMillis().stream().reduce(0.0, Math::max));
        return figures;
    }

    private static double sum(String page, String name) {
        return LocalMember.sumOf(name, page).orElse(0);
    }
}
