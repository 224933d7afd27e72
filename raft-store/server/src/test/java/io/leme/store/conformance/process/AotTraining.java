package io.leme.store.conformance.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.AotCache;
import io.leme.fixtures.Eventually;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.List;

/// The life from which the [AotCache] is made. A member with a peer votes, replicates, writes and
/// serves a watch, because the cache holds only the classes that it has used.
final class AotTraining {
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    static final AotCache CACHE = new AotCache(AotTraining::run);

    private AotTraining() {}

    private static void run(List<String> output) {
        var plan = ClusterPlan.of(Program.LEME, 2).withShortTimers();
        try (Cluster cluster = Cluster.prepare(plan, "aot")) {
            Member trained = cluster.member(0);
            trained.addJavaOptions(output);
            cluster.startAll();
            watch(trained);
            cluster.members().forEach(AotTraining::put);
            trained.status();
            trained.terminate();
            assertThat(trained.awaitEnd(BOUND)).as(trained::logTail).isZero();
        }
    }

    private static void watch(Member member) {
        var stream = member.client().open(WatchGrpc.getWatchMethod());
        var create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder().setKey(KEY);
        stream.send(create.build());
        stream.await(BOUND, 0, "the watcher", message -> message.getCreated());
    }

    private static void put(Member member) {
        var request = PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
        Eventually.eventually(
                BOUND,
                "a put is acknowledged",
                () -> member.client().call(KVGrpc.getPutMethod(), request).isAnswered());
    }
}
