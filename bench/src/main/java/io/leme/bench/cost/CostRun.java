package io.leme.bench.cost;

import static io.leme.testbed.http.HttpProtocol.HTTP_1_1;

import io.grpc.Channel;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ClusterLeader;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends one put at a time to three members with TLS, and counts the resources used per put.
public final class CostRun {
    private static final int MEMBERS = 3;
    private static final int KEYS = 100;
    private static final int FIRST_PUTS = 1200;
    private static final int FIRST_VALUE_BYTES = 30_000;
    private static final int WARM_UP_VALUE_BYTES = 3_000;
    private static final String ALLOCATED = "leme_store_heap_allocated_bytes_total";
    private static final int MAX_TRACED_PUTS = 50;

    /// Lets all members finish one put before the next.
    private static final Duration PAUSE = Duration.ofMillis(4);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final LocalCluster cluster;
    private final List<ApiCaller> scrapers = new ArrayList<>();
    private final Path directory;
    private final int puts;
    private long sequence;

    private CostRun(LocalCluster cluster, Path directory, int puts) {
        this.cluster = cluster;

        this.directory = directory;
        this.puts = puts;
    }

    /// The figures of one kind of put, by their labels.
    public record Column(String heading, SequencedMap<String, Double> figures) {}

    /// @param puts for each column, after half as many that are not counted
    public static List<Column> measure(
            List<Integer> valueSizes,
            int puts,
            Duration warmUp,
            List<String> javaOptions,
            Path directory,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(javaOptions);
        options.add(CollectorLog.javaOption(directory));
        List<Column> columns = new ArrayList<>();
        try (var closer = new Closer();
                var cluster =
                        LocalCluster.start(
                                ServerProgram.leme(options), MEMBERS, directory, Network.TLS);
                var connections = Connections.open(cluster.target(), MEMBERS);
                var leadership = ClusterLeader.of(cluster.target())) {
            var run = new CostRun(cluster, directory, puts);
            run.connect(closer);
            run.fillMemTables(connections.get(0));
            progress.accept("warming up");
            run.warmUp(connections, warmUp);
            for (int bytes : valueSizes) {
                var keys = KeyGenerator.ofObjects("/cost/" + bytes + "/", KEYS, bytes);
                for (int offset : List.of(0, 1)) {
                    String heading = bytes + " B, " + (offset == 0 ? "leader" : "follower");
                    progress.accept("measuring " + heading);
                    int leader = leadership.awaitLeader();
                    Channel member = connections.get((long) leader + offset);
                    columns.add(
                            new Column(heading, run.count(leader, () -> run.put(member, keys))));
                }
            }
        }
        return columns;
    }

    /// A member allocates its memtables during its first writes, and reuses them afterwards.
    private void fillMemTables(Channel member) {
        var keys = KeyGenerator.ofObjects("/cost/first/", 1, FIRST_VALUE_BYTES);
        for (int i = 0; i < FIRST_PUTS; i++) {
            var _ = put(member, keys);
        }
    }

    /// Sends unmeasured puts, so that JIT compilation does not distort the first measurement.
    private void warmUp(Connections members, Duration length) {
        var keys = KeyGenerator.ofObjects("/cost/warm/", KEYS, WARM_UP_VALUE_BYTES);
        for (long start = System.nanoTime(); System.nanoTime() - start < length.toNanos(); ) {
            var _ = put(members.get(sequence), keys);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private long put(Channel member, KeyGenerator keys) {
        sequence++;
        PutRequest request = Loads.putRequest(keys.key(sequence), keys.editedValue(sequence));
        long start = System.nanoTime();
        var _ = KVGrpc.newBlockingStub(member).withDeadlineAfter(TIMEOUT).put(request);
        return System.nanoTime() - start;
    }

    private static void repeat(int times, Runnable put) {
        for (int i = 0; i < times; i++) {
            put.run();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private SequencedMap<String, Double> count(int leader, LongSupplier put)
            throws IOException, InterruptedException {
        // A first scrape has code compiled, which is not to count.
        var _ = scrape();
        Runnable untimed =
                () -> {
                    var _ = put.getAsLong();
                };
        repeat(puts / 2, untimed);
        var threads = new MemberThreads(cluster.processIds());
        var slow = new SlowPuts(threads::runNanos, segmentsVersion());
        var before = ClusterCounters.read(cluster, threads, scrape(), directory);
        repeat(puts, () -> slow.record(put));
        var after = ClusterCounters.read(cluster, threads, scrape(), directory);
        // The scrape that reads the counter allocates megabytes, which the next one shows.
        double[] ofScrape =
                ClusterCounters.read(cluster, threads, scrape(), directory)
                        .growth(ALLOCATED, after)
                        .toArray();

        // Apart from the rest, because tracing stops a thread at each call.
        int traced = Math.min(puts, MAX_TRACED_PUTS);
        double calls =
                SystemCalls.during(
                        () -> repeat(traced, untimed),
                        cluster.processIds(),
                        directory.resolve("strace.log"));

        SequencedMap<String, Double> figures = figures(before, after, ofScrape, leader);
        figures.putFirst("system calls", calls / traced);
        figures.put("p50, ms", slow.millis(50));
        figures.put("p99, ms", slow.millis(99));
        for (Cause cause : Cause.values()) {
            figures.put("slowest 1 %: " + cause.label(), (double) slow.slowest(cause));
        }
        return figures;
    }

    private SequencedMap<String, Double> figures(
            ClusterCounters before, ClusterCounters after, double[] allocatedByScrape, int leader) {
        CollectorLog collections = after.collectionsSince(before);
        double seconds = after.processorSeconds() - before.processorSeconds();
        SequencedMap<String, Double> figures = new LinkedHashMap<>();
        figures.put("wake-ups", (double) after.wakeUps() - before.wakeUps());
        figures.put("preemptions", (double) after.preemptions() - before.preemptions());
        figures.put(
                "peer messages", after.growth("leme_store_peer_sent_messages_total", before).sum());
        figures.put(
                "syncs", after.growth("etcd_disk_wal_fsync_duration_seconds_count", before).sum());
        double[] withScrape = after.growth(ALLOCATED, before).toArray();
        var allocated =
                IntStream.range(0, MEMBERS)
                        .mapToDouble(i -> Math.max(0, withScrape[i] - allocatedByScrape[i]))
                        .summaryStatistics();
        figures.put("allocated, KB", allocated.getSum() / 1e3);
        figures.put("  most on a member, KB", allocated.getMax() / 1e3);
        figures.put(
                "  on the leader, KB",
                Math.max(0, withScrape[leader] - allocatedByScrape[leader]) / 1e3);
        figures.put("promoted, KB", collections.promotedBytes() / 1e3);
        figures.put("to the device, KB", (after.deviceBytes() - before.deviceBytes()) / 1e3);
        figures.put("processor, us", seconds * 1e6);
        figures.replaceAll((_, total) -> total / puts);
        figures.put(
                "  compilers, %", (after.compilerNanos() - before.compilerNanos()) / 1e7 / seconds);
        figures.put(
                "longest young pause, ms",
                collections.pauseMillis().stream().reduce(0.0, Math::max));
        return figures;
    }

    /// The sum of the times at which the directories of the segments were last changed.
    private LongSupplier segmentsVersion() throws IOException {
        List<File> folders = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++) {
            try (Stream<Path> groups = Files.list(cluster.dataDirectory(member).resolve("raft"))) {
                groups.forEach(group -> folders.add(group.resolve("current").toFile()));
            }
        }
        return () -> folders.stream().mapToLong(File::lastModified).sum();
    }

    /// The connections for metrics stay open, so that no handshake is counted.
    private void connect(Closer closer) throws IOException, InterruptedException {
        Path authority = cluster.target().tls().orElseThrow().trustedCa();
        for (URI member : cluster.target().endpoints()) {
            var anonymous = ApiEndpoint.anonymous(member, authority);
            scrapers.add(closer.add(anonymous.connect(HTTP_1_1, 1, 1).reconnecting()));
        }
    }

    private List<String> scrape() throws IOException, InterruptedException {
        List<String> pages = new ArrayList<>();
        for (ApiCaller member : scrapers) {
            pages.add(member.call(OutgoingRequest.get("/metrics").accepting("*/*"), 200).text());
        }
        return pages;
    }

    /// Counts the system calls of processes with strace, because Linux has no counter for them.
    static final class SystemCalls {
        private static final Pattern TOTAL = Pattern.compile("(\\d+) +total");
        private static final Duration ATTACH_TIMEOUT = Duration.ofSeconds(10);

        private SystemCalls() {}

        /// @param log a file for the output of strace
        /// @return NaN if strace is not installed, or may not attach
        static double during(Runnable load, List<Long> processIds, Path log)
                throws IOException, InterruptedException {
            List<String> command = new ArrayList<>(List.of("env", "strace", "-fc", "-Ucalls,name"));
            processIds.forEach(id -> command.add("-p" + id));
            Files.deleteIfExists(log);
            try (ServerProcess strace = ServerProcess.start(command, log)) {
                String attached = processIds.getLast() + " attached";
                if (!Polling.until(
                                ATTACH_TIMEOUT,
                                () -> !strace.isAlive() || Files.readString(log).contains(attached))
                        || !strace.isAlive()) {
                    return Double.NaN;
                }
                load.run();
            }
            Matcher total = TOTAL.matcher(Files.readString(log));
            return total.find() ? Long.parseLong(total.group(1)) : Double.NaN;
        }
    }
}
