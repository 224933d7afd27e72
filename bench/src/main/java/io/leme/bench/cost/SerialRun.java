package io.leme.bench.cost;

import static io.leme.testbed.http.HttpProtocol.HTTP_2;

import io.leme.bench.compare.ClusterUnderTest;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Saturates three members with TLS, and measures the serial threads. A lone put would say little
/// about the highest rate, because it pays alone for the wake-ups and the sync of a batch.
///
/// Each member has a watcher of all writes. The load comes in rounds, and a compaction after each
/// removes the round before, so the sweep removes one version for each put.
final class SerialRun {
    private static final int MEMBERS = 3;
    private static final int GATEWAY_CONNECTIONS = 6;
    private static final int IN_FLIGHT = 256;
    private static final int VERSIONS_PER_KEY = 4;
    private static final int POD_BYTES = 3000;

    /// A round through the gateway has this many times fewer writes, because each takes longer.
    private static final int PUTS_PER_PATCH = 5;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ClusterUnderTest tested;
    private final Connections connections;
    private final Phases phases;
    private long writes;

    private SerialRun(ClusterUnderTest tested, Phases phases) {
        this.tested = tested;
        this.connections = tested.connections();
        this.phases = phases;
    }

    /// Returns the columns of a table, one for each load.
    ///
    /// @param phases each lasts for at least one round
    /// @param roundPuts at least 20
    static List<Map<String, String>> measure(
            Phases phases, int roundPuts, List<String> javaOptions, Path parent)
            throws IOException, InterruptedException {
        try (var tested =
                ClusterUnderTest.start(
                        ServerProgram.leme(javaOptions), MEMBERS, Network.TLS, parent)) {
            var run = new SerialRun(tested, phases);
            return List.of(
                    run.puts(256, roundPuts),
                    run.puts(POD_BYTES, roundPuts),
                    run.patches(roundPuts / PUTS_PER_PATCH, javaOptions));
        }
    }

    private Map<String, String> puts(int bytes, int round)
            throws IOException, InterruptedException {
        var keys =
                KeyGenerator.ofObjects("/serial/" + bytes + "/", round / VERSIONS_PER_KEY, bytes);
        return saturate(bytes + " B", Loads.put(connections, keys), round, keys, List.of());
    }

    /// Starts a gateway, and creates the pods whose status the load patches.
    private Map<String, String> patches(int round, List<String> javaOptions)
            throws IOException, InterruptedException {
        Target store = tested.cluster().target();
        Path home = tested.cluster().members().getFirst().file("gateway");
        var gateway =
                LocalApiServer.gateway(home, store, ServerPorts.next(), javaOptions, List.of());
        ApiEndpoint admin = tested.closer().add(gateway).awaitReady().endpoint();
        try (var client =
                admin.connect(
                        HTTP_2,
                        GATEWAY_CONNECTIONS,
                        Math.ceilDiv(IN_FLIGHT, GATEWAY_CONNECTIONS))) {
            var namespace = BenchNamespace.create(client);
            var pods = DeploymentPods.prepare(namespace, round / VERSIONS_PER_KEY, POD_BYTES);
            pods.startAll(client);
            Load load = pods.probes(client);
            var keys = new KeyGenerator("/registry/pods/", 1, 0);
            return saturate(POD_BYTES + " B, gateway", load, round, keys, gateway.processIds());
        }
    }

    /// @param round the number of writes in a round
    /// @param keys have the prefix of those that the load writes
    /// @param gateway the id of its process, if the load passes through one
    private Map<String, String> saturate(
            String heading, Load load, int round, KeyGenerator keys, List<Long> gateway)
            throws IOException, InterruptedException {
        System.err.println("measuring serial threads, " + heading);
        List<Long> members = tested.cluster().processIds();
        var watch =
                WatchStreams.ofPrefix(keys)
                        .setFragment(false)
                        .setStartRevision(connections.revision(TIMEOUT) + 1);
        try (var watchers = WatchStreams.watch(connections, MEMBERS, _ -> watch.build())) {
            rounds(load, round, watchers, phases.warmUp());
            long first = writes;
            ThreadTimes membersBefore = ThreadTimes.read(members);
            ThreadTimes gatewayBefore = ThreadTimes.read(gateway);
            rounds(load, round, watchers, phases.measure());
            ThreadTimes ofMembers = ThreadTimes.read(members).since(membersBefore);
            ThreadTimes ofGateway = ThreadTimes.read(gateway).since(gatewayBefore);
            return SerialThread.column(
                    heading,
                    writes - first,
                    ofMembers.namedAsIn(ThreadTimes.dumps(members)),
                    ofGateway.namedAsIn(ThreadTimes.dumps(gateway)));
        }
    }

    private void rounds(Load load, int round, WatchStreams watchers, Duration length)
            throws InterruptedException {
        long start = System.nanoTime();
        do {
            long before = connections.revision(TIMEOUT);
            long first = writes;
            Load next =
                    load.through((connection, i, done) -> load.start(connection, first + i, done));
            FixedCountRun.of(next, round, IN_FLIGHT).require("writes");
            writes += round;
            // Confirms that each write was a put, and that the watch hubs have done their work.
            watchers.take((long) MEMBERS * round);
            connections.compact(before, TIMEOUT);
        } while (System.nanoTime() - start < length.toNanos());
    }
}
