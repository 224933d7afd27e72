package io.leme.bench.cost;

import com.google.protobuf.ByteString;
import io.leme.bench.gateway.BenchNamespace;
import io.leme.bench.gateway.DeploymentPods;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Target;
import io.leme.testbed.load.WatchResponseParser;
import io.leme.testbed.load.WatchStreams;
import io.leme.wire.rpc.WatchCreateRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Saturates three members with TLS, and measures the serial threads. A lone put would say little
/// about the highest rate, because it pays alone for the wake-ups and the sync of a batch.
///
/// Each member has a watcher of all writes. The load comes in rounds, and a compaction after each
/// removes the round before, so the sweep removes one version for each put.
public final class SerialRun {
    private static final int MEMBERS = 3;
    private static final int CONNECTIONS = 6;
    private static final int IN_FLIGHT = 256;
    private static final int VERSIONS_PER_KEY = 4;
    private static final int POD_BYTES = 3000;

    /// A round through the gateway has this many times fewer writes, because each takes longer.
    private static final int PUTS_PER_PATCH = 5;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Plan plan;
    private final LocalCluster cluster;
    private final Connections connections;
    private long writes;

    /// @param warmUp lasts for at least one round, and so does `duration`
    /// @param roundPuts at least 20
    public record Plan(
            Duration warmUp, Duration duration, int roundPuts, List<String> javaOptions) {}

    /// @param prefix of the keys that it writes
    /// @param gateway the id of its process, if the load passes through one
    private record Writers(
            String heading, Load load, int roundWrites, ByteString prefix, List<Long> gateway) {}

    private SerialRun(Plan plan, LocalCluster cluster, Connections connections) {
        this.plan = plan;
        this.cluster = cluster;
        this.connections = connections;
    }

    public static List<SerialCosts> measure(Plan plan, Path directory, Consumer<String> progress)
            throws IOException, InterruptedException {
        try (var cluster =
                        LocalCluster.start(
                                ServerProgram.leme(plan.javaOptions()),
                                MEMBERS,
                                directory,
                                Network.TLS);
                var connections = Connections.open(cluster.target(), CONNECTIONS);
                var closer = new Closer()) {
            var run = new SerialRun(plan, cluster, connections);
            return List.of(
                    run.saturate(run.puts(256), progress),
                    run.saturate(run.puts(POD_BYTES), progress),
                    run.saturate(run.patches(directory.resolve("gateway"), closer), progress));
        }
    }

    private Writers puts(int bytes) {
        var keys =
                KeyGenerator.ofObjects(
                        "/serial/" + bytes + "/", plan.roundPuts() / VERSIONS_PER_KEY, bytes);
        return new Writers(
                bytes + " B",
                Loads.put(connections, keys),
                plan.roundPuts(),
                keys.prefix(),
                List.of());
    }

    /// Starts a gateway, and creates the pods whose status the load patches.
    private Writers patches(Path home, Closer closer) throws IOException, InterruptedException {
        Target.Tls tls = cluster.target().tls().orElseThrow();
        List<String> flags = List.of("--etcd-cafile=" + tls.trustedCa());
        var gateway =
                LocalApiServer.gateway(
                        home,
                        cluster.target().endpoints(),
                        ServerPorts.next(),
                        plan.javaOptions(),
                        flags);
        var connector =
                new HttpConnector(closer.add(gateway).awaitReady().endpoint(), HttpProtocol.HTTP_2);
        HttpConnections client =
                closer.add(connector.open(CONNECTIONS, Math.ceilDiv(IN_FLIGHT, CONNECTIONS)));
        var namespace = BenchNamespace.create(client);
        int round = plan.roundPuts() / PUTS_PER_PATCH;
        var pods = DeploymentPods.prepare(namespace, round / VERSIONS_PER_KEY, POD_BYTES);
        pods.startAll(client);
        Load load =
                client.load(number ->
                        pods.patchStatus(
                                number % pods.count(), ReplicaSetPods.conditionPatch(number)));
        return new Writers(
                POD_BYTES + " B, gateway",
                load,
                round,
                ByteString.copyFromUtf8("/registry/pods/"),
                gateway.processIds());
    }

    private SerialCosts saturate(Writers writers, Consumer<String> progress)
            throws IOException, InterruptedException {
        progress.accept("measuring serial threads, " + writers.heading());
        var watch =
                WatchCreateRequest.newBuilder()
                        .setKey(writers.prefix())
                        .setRangeEnd(Loads.endOfPrefix(writers.prefix()))
                        .setStartRevision(connections.revision(TIMEOUT) + 1)
                        .build();
        var events = new EventCount();
        try (var _ = WatchStreams.watch(connections, MEMBERS, _ -> watch, events)) {
            rounds(writers, events, plan.warmUp());
            long first = writes;
            ThreadTimes membersBefore = ThreadTimes.read(cluster.processIds());
            ThreadTimes gatewayBefore = ThreadTimes.read(writers.gateway());
            rounds(writers, events, plan.duration());
            ThreadTimes members = ThreadTimes.read(cluster.processIds()).since(membersBefore);
            ThreadTimes gateway = ThreadTimes.read(writers.gateway()).since(gatewayBefore);
            return new SerialCosts(
                    writers.heading(),
                    writes - first,
                    members.namedAsIn(ThreadTimes.dumps(cluster.processIds())),
                    gateway.namedAsIn(ThreadTimes.dumps(writers.gateway())));
        }
    }

    private void rounds(Writers writers, EventCount events, Duration length)
            throws InterruptedException {
        long start = System.nanoTime();
        Load load = writers.load();
        do {
            long before = connections.revision(TIMEOUT);
            long first = writes;
            FixedCountRun.Sender sender =
                    (slot, number, done) ->
                            load.start(slot % load.connectionCount(), first + number, done);
            new FixedCountRun(writers.roundWrites(), IN_FLIGHT, sender).require("writes");
            writes += writers.roundWrites();
            events.await(MEMBERS * writers.roundWrites());
            connections.compact(before, TIMEOUT);
        } while (System.nanoTime() - start < length.toNanos());
    }

    /// Confirms that each write was a put, and that the watch hubs have done their work for it.
    private static final class EventCount implements WatchStreams.Listener {
        private final Semaphore events = new Semaphore(0);
        private volatile String failure = "";

        @Override
        public void received(int stream, WatchResponseParser parser) {
            events.release(parser.events());
        }

        @Override
        public void failed(Throwable cause) {
            failure = ": " + cause;
        }

        void await(int count) throws InterruptedException {
            if (!events.tryAcquire(count, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("the watchers have missed events" + failure);
            }
        }
    }
}
