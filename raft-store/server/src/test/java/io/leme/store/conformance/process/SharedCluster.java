package io.leme.store.conformance.process;

import com.google.protobuf.ByteString;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import java.util.EnumMap;
import java.util.Map;

/// Clusters of three members that the tests of a JVM share, because starting members takes most of
/// the time of many tests. For tests that leave three members with their data: they may kill and
/// pause them, but neither replace them nor leave alarms or authentication on.
public final class SharedCluster {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final Map<Program, Cluster> STARTED = new EnumMap<>(Program.class);

    private SharedCluster() {}

    /// A cluster without keys, whose members all run.
    public static synchronized Cluster of(Program program) {
        Cluster cluster = STARTED.computeIfAbsent(program, SharedCluster::start);
        cluster.members().stream().filter(Member::isAlive).forEach(Member::resume);
        cluster.startAll();
        cluster.assertNoLeaks();
        var all = DeleteRangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        cluster.member(0).client().settle(KVGrpc.getDeleteRangeMethod(), all).orFail();
        return cluster;
    }

    private static Cluster start(Program program) {
        Cluster cluster =
                Cluster.start(
                        ClusterPlan.of(program, 3).withFlags("--bcrypt-cost=4"),
                        "shared-" + JvmNumber.get());
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
        return cluster;
    }
}
