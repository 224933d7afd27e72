package io.leme.store.conformance.lifecycle;

import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Keys;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Tag("cluster")
class ShutdownTest {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final int PUTS = 30;

    /// A member that something holds up is halted with another code.
    private static final int STOPPED = 0;

    @ParameterizedTest(name = "{0} members")
    @ValueSource(ints = {1, 3})
    void aMemberStartsQuietlyEndsOnSigtermAndLosesNothing(int size) {
        var plan = ClusterPlan.of(Program.LEME, size).withShortTimers();
        try (var cluster = Cluster.start(plan, "shutdown-" + size)) {
            for (int i = 0; i < PUTS; i++) {
                put(cluster.member(i % size), "key-" + i);
            }
            cluster.members().forEach(LogLines::assertQuiet);
            cluster.members().forEach(ShutdownTest::openWatch);
            for (Member member : cluster.members()) {
                member.terminate();
                assertThat(member.awaitEnd(Promised.SHUTDOWN)).isEqualTo(STOPPED);
                LogLines.assertNoTrace(member);
            }
            cluster.startAll();
            cluster.members()
                    .forEach(member -> assertThat(Keys.count(member, "key-")).isEqualTo(PUTS));
            cluster.members().forEach(LogLines::assertNoTrace);
        }
    }

    /// An open stream must not hold the end up.
    private static void openWatch(Member member) {
        var stream = member.client().open(WatchGrpc.getWatchMethod());
        var create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder().setKey(ByteString.copyFromUtf8("key-"));
        stream.send(create.build());
        stream.await(BOUND, 0, "the watcher", message -> message.getCreated());
    }

    private static void put(Member member, String key) {
        var request = putRequest(key, "");
        Eventually.eventually(
                "a put is acknowledged",
                () -> member.client().call(KVGrpc.getPutMethod(), request).isAnswered());
    }
}
