package io.leme.bench.verify.matrix;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Three members and a gateway, and the keys that they have acknowledged in all their cells.
final class MatrixServers {
    /// Small, so that a cell can afford the writes for a flush and a purge.
    private static final int SNAPSHOT_COUNT = 200;

    private static final int WARM_UP_REQUESTS = 200;
    private static final int LOCATING_READS = 8;
    private static final String NAMESPACE = "/api/v1/namespaces/default";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final MatrixPlan plan;
    private final LocalCluster cluster;
    private final FaultyGateway gateway;
    private final ApiCaller administrator;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicLong names = new AtomicLong();

    /// @param closer stops the servers
    MatrixServers(MatrixPlan plan, boolean diskImages, Path directory, Closer closer)
            throws IOException, InterruptedException {
        this.plan = plan;
        ServerProgram store =
                plan.store().isEtcd()
                        ? plan.store().with("--snapshot-catchup-entries=" + SNAPSHOT_COUNT / 2)
                        : plan.store();
        var settings =
                new LocalClusterSettings(
                        store,
                        3,
                        Network.FAULTY,
                        Duration.ofSeconds(1),
                        SNAPSHOT_COUNT,
                        diskImages,
                        false);
        cluster = closer.add(LocalCluster.start(settings, directory, "m"));
        // Its own warm-up would compete with the clients for minutes.
        var gatewayOptions = new ArrayList<>(plan.javaOptions());
        gatewayOptions.add("-Dleme.gateway.warmUp=false");
        gateway =
                closer.add(
                        FaultyGateway.start(
                                directory.resolve("gateway"),
                                cluster.clientUrls(),
                                gatewayOptions,
                                List.of()));
        administrator =
                closer.add(gateway.server().awaitReady().endpoint().connect().reconnecting());
        warmUp();
    }

    /// Without it, the first cell would be compared with the medians of interpreted code.
    private void warmUp() throws IOException, InterruptedException {
        for (int i = 0; i < WARM_UP_REQUESTS; i++) {
            require("the gateway does not serve", this::createAndList);
        }
    }

    /// Whether the gateway creates a config map, and then lists it.
    boolean createAndList() throws InterruptedException {
        String name = uniqueName();
        String path = NAMESPACE + "/configmaps";
        var create = OutgoingRequest.post(path, "{\"metadata\":{\"name\":\"" + name + "\"}}");
        if (!administrator.attempt(create, TIMEOUT).succeeded()) {
            return false;
        }
        acknowledge("/registry/configmaps/default/" + name);
        var list = OutgoingRequest.get(path + "?fieldSelector=metadata.name%3D" + name);
        ApiResponse listed = administrator.attempt(list, TIMEOUT);
        return listed.succeeded() && listed.text().contains('"' + name + '"');
    }

    MatrixPlan plan() {
        return plan;
    }

    LocalCluster cluster() {
        return cluster;
    }

    String uniqueName() {
        return "n" + names.incrementAndGet();
    }

    void acknowledge(String key) {
        acknowledged.add(key);
    }

    /// The number of acknowledged keys that a member lacks.
    int lostKeys(LocalMember member) throws IOException, InterruptedException {
        var lost = new HashSet<>(acknowledged);
        RangeRequest request = KeySpan.ALL.range().setKeysOnly(true).build();
        require(
                member + " does not list its keys",
                () -> {
                    var listed = member.call(KVGrpc.getRangeMethod(), request).value();
                    listed.ifPresent(range ->
                            range.getKvsList()
                                    .forEach(kv -> lost.remove(kv.getKey().toStringUtf8())));
                    return listed.isPresent();
                });
        return lost.size();
    }

    /// The member to which the gateway sends its requests, judged by the bytes of some reads.
    LocalMember memberOfGateway() throws InterruptedException {
        long[] before = IntStream.range(0, cluster.size()).mapToLong(this::passedBytes).toArray();
        for (int i = 0; i < LOCATING_READS; i++) {
            var _ = administrator.attempt(OutgoingRequest.get(NAMESPACE), TIMEOUT);
        }
        int busiest =
                IntStream.range(0, cluster.size())
                        .boxed()
                        .max(Comparator.comparingLong(i -> passedBytes(i) - before[i]))
                        .orElseThrow();
        return cluster.members().get(busiest);
    }

    private long passedBytes(int member) {
        return gateway.links().of(member).stream().mapToLong(Link::passedBytes).sum();
    }

    boolean hasRole(LocalMember member, VictimRole role) {
        return cluster.leader()
                .filter(leader -> leader.equals(member) == (role == VictimRole.LEADER))
                .isPresent();
    }

    /// Moves the leadership to or from a member, if necessary.
    void assign(LocalMember member, VictimRole role) throws IOException, InterruptedException {
        LocalMember next = role == VictimRole.LEADER ? member : cluster.others(member).getFirst();
        require(
                member + " does not become a " + role,
                () -> {
                    if (hasRole(member, role)) {
                        return true;
                    }
                    cluster.leader().ifPresent(leader -> leader.moveLeaderTo(next));
                    return false;
                });
    }

    /// Appends enough entries for the members to flush their state and purge their log.
    void advanceLog(LocalMember through) throws IOException, InterruptedException {
        for (int i = 0; i < cluster.settings().entriesUntilPurge(); i++) {
            put(through, "filler", ByteString.EMPTY);
        }
    }

    /// Repeats a put until it succeeds.
    void put(LocalMember through, String key, ByteString value)
            throws IOException, InterruptedException {
        require(through + " takes no write", () -> through.put(key, value).isAnswered());
        acknowledge(key);
    }

    /// @throws IOException with that text, if the condition does not hold within the plan's bound
    void require(String otherwise, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        if (!Polling.until(plan.bound(), condition)) {
            throw new IOException(otherwise);
        }
    }
}
