package io.leme.bench.keys;

import io.leme.bench.compare.ClusterUnderTest;
import io.leme.bench.compare.UpCluster;
import io.leme.bench.keys.GapTable.Contender;
import io.leme.bench.keys.KeyClient.Tenant;
import io.leme.bench.run.BenchCommand;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.machinery.clock.WaitLimit;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Runs `leme bench keys`. The clusters keep the data of earlier stages, so those with little come
/// first.
public record KeyOperationsRun(CommandLine line) implements BenchCommand {
    private static final int MACHINES = 3;
    private static final int FEW_KEYS = 10;
    private static final int KEYS_IN_TRANSACTION = 100;
    private static final int CALLERS_FOR_EACH_API = 2;

    /// Enough for all callers of a warm-up at once.
    private static final int THREADS = 16;

    /// Later warm-ups are this much shorter than a measurement, because only the data is new.
    private static final int WARM_UPS_IN_DURATION = 5;

    /// One API of one cluster.
    ///
    /// @param apis the rows that its times belong to
    private record Series(
            Contender contender, List<String> apis, KeyClient client, List<Tenant> tenants) {}

    public int run() throws Exception {
        requirePositive("--duration");
        requireNotNegative("--warm-up");
        int keys = requireBetween("--keys", 1, 10_000_000);
        int namespaces = requireBetween("--namespaces", 1, 100_000);
        var etcdProgram = ServerProgram.etcd("etcd", line.text("--etcd"));
        var table = new GapTable();
        try (var closer = new Closer()) {
            Path data = closer.add(DataDirectory.create(tempDirectory())).path();
            Target etcd = startBare(etcdProgram, data.resolve("etcd"), closer);
            Target store =
                    startBare(ServerProgram.leme(javaOptions()), data.resolve("store"), closer);
            var leme =
                    closer.add(
                            UpCluster.start(
                                    ServerProgram.gateway(javaOptions())
                                            .with(ClusterUnderTest.LARGE_QUOTA),
                                    MACHINES,
                                    data,
                                    false));
            Duration shortWarmUp = line.seconds("--duration").dividedBy(WARM_UPS_IN_DURATION);
            for (Stage stage :
                    List.of(
                            new Stage("few", 1, FEW_KEYS, line.seconds("--warm-up")),
                            new Stage("many", 1, keys, shortWarmUp),
                            new Stage("team", namespaces, FEW_KEYS, shortWarmUp))) {
                measure(leme, store, etcd, stage, table);
            }
        }
        String text =
                "%s; %s; medians of one call at a time%n%s"
                        .formatted(machine(), etcdProgram.title(), table.text());
        System.out.print(text);
        write("keys.txt", text);
        return 0;
    }

    private static Target startBare(ServerProgram program, Path directory, Closer closer)
            throws IOException, InterruptedException {
        return closer.add(
                        LocalCluster.start(
                                program.with(ClusterUnderTest.LARGE_QUOTA),
                                MACHINES,
                                Files.createDirectory(directory),
                                Network.TLS))
                .target();
    }

    /// @param name with which its namespaces begin
    /// @param keys of each namespace
    private record Stage(String name, int namespaces, int keys, Duration warmUp) {
        String title() {
            return namespaces > 1
                    ? String.format(Locale.ROOT, "%,d namespaces", namespaces)
                    : String.format(Locale.ROOT, "%,d keys", keys);
        }
    }

    private void measure(UpCluster leme, Target store, Target etcd, Stage stage, GapTable table)
            throws Exception {
        System.err.println(stage.title() + ": filling and warming up");
        List<String> names =
                IntStream.range(0, stage.namespaces).mapToObj(i -> stage.name + "-" + i).toList();
        List<Tenant> tenants =
                leme.createApplications(names, stage.keys > FEW_KEYS).stream()
                        .map(each ->
                                new Tenant(
                                        each.namespace(),
                                        each.token(),
                                        new KeyGenerator(each.namespace() + "/", stage.keys, 0)))
                        .toList();
        List<Tenant> prefixes =
                tenants.stream().map(each -> new Tenant("", "", each.keys())).toList();
        try (var closer = new Closer()) {
            List<Series> ofLeme =
                    connect(
                            Contender.GATEWAYS,
                            new Target(leme.target().endpoints(), leme.target().tls()),
                            tenants,
                            closer);
            List<Series> ofStore = connect(Contender.BARE_STORE, store, prefixes, closer);
            List<Series> ofEtcd = connect(Contender.ETCD, etcd, prefixes, closer);
            warmUp(ofEtcd, line.seconds("--duration").dividedBy(2 * WARM_UPS_IN_DURATION));
            warmUp(ofStore, stage.warmUp.dividedBy(2));
            warmUp(ofLeme, stage.warmUp);
            System.err.println(stage.title() + ": measuring");
            var all = new ArrayList<Series>();
            List.of(ofLeme, ofStore, ofEtcd).forEach(all::addAll);
            var limit = new WaitLimit(line.seconds("--duration"));
            do {
                // No series always meets what the same other one has left to do.
                Collections.shuffle(all);
                for (Series each : all) {
                    new OperationCycle(
                                    each.client,
                                    each.tenants,
                                    (operation, nanos) ->
                                            each.apis.forEach(api ->
                                                    table.add(
                                                            new GapTable.Row(
                                                                    operation, api, stage.title()),
                                                            each.contender,
                                                            nanos)))
                            .run();
                }
            } while (!limit.isOver());
        }
    }

    /// Also writes the keys. The Java client has the credentials of one tenant, so it uses only
    /// that.
    private static List<Series> connect(
            Contender contender, Target target, List<Tenant> tenants, Closer closer)
            throws IOException, InterruptedException, ExecutionException {
        var grpc =
                new GrpcKeyClient(closer.add(Connections.open(target, MACHINES)), new AtomicLong());
        var fills = new ArrayList<Callable<Object>>();
        for (Tenant tenant : tenants) {
            int count = tenant.keys().count();
            for (int from = 0; from < count; from += KEYS_IN_TRANSACTION) {
                int first = from;
                fills.add(
                        Executors.callable(() ->
                                grpc.fill(
                                        tenant,
                                        first,
                                        Math.min(count, first + KEYS_IN_TRANSACTION))));
            }
        }
        runAll(fills);
        var http = closer.add(new HttpServers(target));
        boolean hasRest = contender == Contender.GATEWAYS;
        var series = new ArrayList<Series>();
        series.add(new Series(contender, List.of("gRPC"), grpc, tenants));
        series.add(
                new Series(
                        contender,
                        hasRest ? List.of("/v3") : List.of("/v3", "REST"),
                        new JsonKeyClient(http),
                        tenants));
        if (hasRest) {
            series.add(new Series(contender, List.of("REST"), new RestKeyClient(http), tenants));
        }
        var java = JavaKeyClient.connect(target, tenants.getFirst(), closer);
        series.add(new Series(contender, List.of("Java"), java, tenants.subList(0, 1)));
        return series;
    }

    private static void warmUp(List<Series> all, Duration length)
            throws InterruptedException, ExecutionException {
        var limit = new WaitLimit(length);
        var callers = new ArrayList<Callable<Boolean>>();
        for (Series each : all) {
            Callable<Boolean> caller =
                    () -> {
                        while (!limit.isOver()) {
                            runUntimed(each);
                        }
                        return true;
                    };
            callers.addAll(Collections.nCopies(CALLERS_FOR_EACH_API, caller));
        }
        runAll(callers);
    }

    /// Tolerates calls with an unknown outcome, because the Java client abandons a cold member that
    /// is much slower than the others.
    private static void runUntimed(Series series) throws Exception {
        try {
            new OperationCycle(series.client, series.tenants, (_, _) -> {}).run();
        } catch (StoreException failure) {
            if (failure.family() != ErrorFamily.UNKNOWN_OUTCOME) {
                throw failure;
            }
            System.err.println("during the warm-up: " + failure.getMessage());
        }
    }

    private static <T> void runAll(List<Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            for (Future<T> task : threads.invokeAll(tasks)) {
                var _ = task.get();
            }
        }
    }
}
