package io.leme.bench.cost;

import io.grpc.Channel;
import io.leme.bench.compare.ClusterUnderTest;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.Spread;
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
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Sends one put at a time to three members with TLS, and counts the resources used per put.
final class CostRun {
    private static final int MEMBERS = 3;
    private static final int KEYS = 100;
    private static final int FIRST_PUTS = 1200;
    private static final int MAX_TRACED_PUTS = 50;
    private static final Pattern TRACED_CALLS = Pattern.compile("(\\d+) +total");

    /// Lets all members finish one put before the next.
    private static final Duration PAUSE = Duration.ofMillis(4);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final LocalCluster cluster;
    private final Connections connections;
    private final List<ApiCaller> scrapers = new ArrayList<>();
    private final Path directory;
    private final int puts;
    private long sequence;

    /// The connections for metrics stay open, so that no handshake is counted.
    private CostRun(ClusterUnderTest tested, Path directory, int puts)
            throws IOException, InterruptedException {
        this.cluster = tested.cluster();
        this.connections = tested.connections();
        this.directory = directory;
        this.puts = puts;
        Path authority = cluster.target().tls().orElseThrow().trustedCa();
        for (URI member : cluster.target().endpoints()) {
            var caller =
                    ApiEndpoint.anonymous(member, authority).connect(HttpProtocol.HTTP_1_1, 1, 1);
            scrapers.add(tested.closer().add(caller.reconnecting()));
        }
    }

    /// Returns the columns of a table: one for each size of values, on the leader and on a
    /// follower.
    ///
    /// @param puts for each column, after half as many that are not counted
    static List<Map<String, String>> measure(
            List<Integer> valueSizes,
            int puts,
            Duration warmUp,
            List<String> javaOptions,
            Path parent)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            Path logs = closer.add(DataDirectory.create(parent)).path();
            List<String> options = new ArrayList<>(javaOptions);
            options.add(CollectorLog.javaOption(logs));
            var tested =
                    closer.add(
                            ClusterUnderTest.start(
                                    ServerProgram.leme(options), MEMBERS, Network.TLS, logs));
            var run = new CostRun(tested, logs, puts);
            run.warmUp(warmUp);
            List<Map<String, String>> columns = new ArrayList<>();
            for (int bytes : valueSizes) {
                var keys = KeyGenerator.ofObjects("/cost/" + bytes + "/", KEYS, bytes);
                for (int offset : List.of(0, 1)) {
                    String heading = bytes + " B, " + (offset == 0 ? "leader" : "follower");
                    System.err.println("measuring " + heading);
                    int leader = run.cluster.members().indexOf(run.cluster.awaitLeader());
                    var column = new LinkedHashMap<>(Map.of("for each put", heading));
                    run.count(leader, () -> run.put(leader + offset, keys))
                            .forEach((label, value) -> column.put(label, Spread.format(value)));
                    columns.add(column);
                }
            }
            return columns;
        }
    }

    /// Sends unmeasured puts, so that JIT compilation does not distort the first measurement. The
    /// first are large, because a member allocates its memtables then, and reuses them afterwards.
    private void warmUp(Duration length) {
        System.err.println("warming up");
        var large = KeyGenerator.ofObjects("/cost/first/", 1, 30_000);
        for (int i = 0; i < FIRST_PUTS; i++) {
            var _ = put(0, large);
        }
        var keys = KeyGenerator.ofObjects("/cost/warm/", KEYS, 3000);
        for (long start = System.nanoTime(); System.nanoTime() - start < length.toNanos(); ) {
            repeat(1, () -> put(sequence, keys));
        }
    }

    /// @return its latency in nanoseconds
    private long put(long member, KeyGenerator keys) {
        sequence++;
        PutRequest request = Loads.putRequest(keys.key(sequence), keys.editedValue(sequence));
        Channel channel = connections.get(member % MEMBERS);
        long start = System.nanoTime();
        var _ = KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT).put(request);
        return System.nanoTime() - start;
    }

    private static void repeat(int times, LongSupplier put) {
        for (int i = 0; i < times; i++) {
            var _ = put.getAsLong();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private SequencedMap<String, Double> count(int leader, LongSupplier put)
            throws IOException, InterruptedException {
        // A first scrape has code compiled, which is not to count.
        var _ = scrape();
        repeat(puts / 2, put);
        var threads = new MemberThreads(cluster.processIds());
        var slow = new SlowPuts(threads::runNanos, segmentsVersion());
        var before = ClusterCounters.read(cluster, threads, scrape(), directory);
        repeat(puts, () -> slow.record(put));
        var after = ClusterCounters.read(cluster, threads, scrape(), directory);
        var figures = after.perPut(before, scrape(), puts, leader);
        // Apart from the rest, because tracing stops a thread at each call.
        figures.putFirst("system calls", systemCallsPerPut(put));
        figures.put("p50, ms", slow.millis(50));
        figures.put("p99, ms", slow.millis(99));
        for (Cause cause : Cause.values()) {
            figures.put("slowest 1 %: " + cause.label(), (double) slow.slowest(cause));
        }
        return figures;
    }

    /// Counts with strace, because Linux has no counter for them.
    ///
    /// @return NaN if strace is not installed, or may not attach
    private double systemCallsPerPut(LongSupplier put) throws IOException, InterruptedException {
        int traced = Math.min(puts, MAX_TRACED_PUTS);
        List<String> command = new ArrayList<>(List.of("env", "strace", "-fc", "-Ucalls,name"));
        cluster.processIds().forEach(id -> command.add("-p" + id));
        String attached = cluster.processIds().getLast() + " attached";
        Path log = Files.createTempFile(directory, "strace", ".log");
        try (ServerProcess strace = ServerProcess.start(command, log)) {
            if (!Polling.until(
                            TIMEOUT,
                            () -> !strace.isAlive() || Files.readString(log).contains(attached))
                    || !strace.isAlive()) {
                return Double.NaN;
            }
            repeat(traced, put);
        }
        Matcher total = TRACED_CALLS.matcher(Files.readString(log));
        return total.find() ? Double.parseDouble(total.group(1)) / traced : Double.NaN;
    }

    /// The sum of the times at which the directories of the segments were last changed.
    private LongSupplier segmentsVersion() throws IOException {
        List<File> folders = new ArrayList<>();
        for (LocalMember member : cluster.members()) {
            try (Stream<Path> groups = Files.list(member.logDirectory())) {
                groups.forEach(group -> folders.add(group.resolve("current").toFile()));
            }
        }
        return () -> folders.stream().mapToLong(File::lastModified).sum();
    }

    private List<String> scrape() throws IOException, InterruptedException {
        List<String> pages = new ArrayList<>();
        for (ApiCaller member : scrapers) {
            pages.add(member.call(OutgoingRequest.get("/metrics").accepting("*/*"), 200).text());
        }
        return pages;
    }
}
