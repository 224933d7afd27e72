package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.leme.fixtures.Promised;
import io.leme.store.SampleSpace;
import io.leme.store.conformance.process.Tool;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus.Phase;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

@Tag("server")
class SwitchoverTest extends TwoSites {
    @Test
    void writesWatchesAndLeasesContinueAcrossAPromotion() throws Exception {
        follow(FORWARD);
        long lease = follower.grant(600);
        assertThat(follower.renew(lease).orFail().getTTL()).isEqualTo(600);
        var watch = follower.watch();
        var _ = source.watch();
        var promoted = new AtomicBoolean();
        var writes =
                CompletableFuture.supplyAsync(
                        () -> {
                            long revision = 1;
                            while (!promoted.get()) {
                                assertThat(follower.put("a", "")).isEqualTo(++revision);
                                assertThat(
                                                follower.range(0, true)
                                                        .orFail()
                                                        .getHeader()
                                                        .getRevision())
                                        .isEqualTo(revision);
                            }
                            return revision;
                        },
                        Thread::startVirtualThread);

        assertThat(follower.promote(0)).contains("Promoted at revision", "streams: 1");

        promoted.set(true);
        long last = writes.join() + 1;
        assertThat(follower.put("a", "")).isEqualTo(last);
        assertThat(source.tryPut("a", "", 0).failedWith("corrupt cluster")).isTrue();
        source.close();
        assertThat(follower.renew(lease).orFail().getTTL()).isEqualTo(600);
        assertEventually(() ->
                assertThat(
                                watch.received().stream()
                                        .flatMap(each -> each.getEventsList().stream())
                                        .map(event -> event.getKv().getModRevision()))
                        .isEqualTo(LongStream.rangeClosed(2, last).boxed().toList()));
        assertThat(follower.promote(0)).contains("already promoted");
        assertThatThrownBy(follower::abort).hasMessageContaining("too late");
        assertThat(follower.start().put("a", "")).isEqualTo(last + 1);
        assertThat(source.start().tryPut("a", "", 0).failedWith("corrupt cluster")).isTrue();
    }

    @Test
    @DisabledIfSystemProperty(named = Site.ETCD, matches = ".+")
    void theLimitsOfAKeySpaceHoldForForwardedWritesAndAfterAPromotion() throws Exception {
        follow(FORWARD);
        ManagedChannel standby =
                NettyChannelBuilder.forAddress("127.0.0.1", follower.port).usePlaintext().build();
        try {
            SampleSpace.fill(standby);
            SampleSpace.assertCounted(standby);

            var _ = follower.promote(0);
            source.close();

            SampleSpace.assertCounted(standby);
        } finally {
            standby.shutdownNow();
        }
    }

    @Test
    void anInterruptedPromotionIsAbortedByACommandOrARestart() throws Exception {
        try (var proxy = new SourceProxy(source)) {
            follow(proxy.flag(), FORWARD);
            var held = fenceAndStall(proxy);
            long fence = follower.status().getFence();
            follower.abort();
            held.complete(true);
            source.put("direct", "");
            follower.put("forwarded", "");

            // As if the request that raises it had been delayed.
            source.alarm(AlarmRequest.AlarmAction.ACTIVATE, fence);
            eventually(() -> source.alarms().isEmpty());

            held = fenceAndStall(proxy);
            follower.close();
            held.complete(true);
            follow(proxy.flag(), FORWARD);
            eventually(() -> source.alarms().isEmpty());
            assertThat(follower.status().getPhase()).isEqualTo(Phase.FOLLOWING);
            assertThat(follower.keys()).hasSize(3).isEqualTo(source.keys());
        }
    }

    /// Begins a promotion that waits for its last step, the leases, until the result is completed.
    private CompletableFuture<Boolean> fenceAndStall(SourceProxy proxy) {
        source.put("last", "");
        var held = new CompletableFuture<Boolean>();
        proxy.responses.put(
                "LeaseLeases",
                response ->
                        source.alarms().isEmpty()
                                ? response
                                : held.thenApply(_ -> response).join());
        var request =
                PromoteRequest.newBuilder()
                        .setAction(PromoteRequest.Action.PROMOTE)
                        .setFence(follower.status().getFence());
        Thread.startVirtualThread(
                () -> follower.call(FollowGrpc.getPromoteMethod(), request.build()));
        eventually(() -> !source.alarms().isEmpty());
        return held;
    }

    @Test
    void onlyOneOfTwoFollowersTakesOverAndALostFenceIsReported() throws Exception {
        follow();
        try (var rival = new Site(folder.resolve("rival"), "").start("--follow=" + source.url);
                var command = follower.command(OutputStream.nullOutputStream())) {
            assertThatThrownBy(() ->
                            command.promote(0, false, () -> rival.promote(0).contains("Promoted")))
                    .hasMessageContaining("another standby");

            eventually(
                    Promised.FOREIGN_FENCE,
                    () -> follower.status().getProblem().contains("another standby"));
            follower.abort();
            assertThat(source.alarms())
                    .extracting(AlarmMember::getMemberID)
                    .containsExactly(rival.status().getFence());
            assertThat(follower.tryPut("a", "", 0).failedWith("read-only follower")).isTrue();

            assertThat(rival.promote(0)).doesNotContain("Warning");
            source.close();
            follow();
            assertThatThrownBy(() -> follower.promote(1000))
                    .hasMessageContaining("another standby");
            try (var forced = follower.command(OutputStream.nullOutputStream())) {
                assertThat(forced.force(1_800_000_000_000L, true, () -> true)).isTrue();
            }
            assertThat(follower.status().getPromotedRevision()).isEqualTo(180_000_000_000_000L);

            source.start().alarm(AlarmRequest.AlarmAction.DEACTIVATE, rival.status().getFence());
            assertThat(rival.promote(0)).contains("Warning: two clusters take writes");
        }
    }

    @Test
    void twoLemesSwitchBackAndForth() throws Exception {
        follow();
        follower.promote(0);
        try (var second =
                new Site(folder.resolve("second"), "")
                        .start(
                                "--follow=" + follower.url,
                                FORWARD,
                                "--auto-compaction-retention=24h")) {
            follow("--follow=" + second.url, FORWARD);
            follower.put("a", "");
            long revision = second.put("a", "");
            // The successor keeps more history, so the hashes can't be compared on the way back.
            follower.compact(revision);
            for (Site next : List.of(second, follower, second)) {
                next.promote(0);
                Site former = next == second ? follower : second;
                eventually(() -> former.status().getPhase() == Phase.FOLLOWING);
                assertThat(next.put("a", "")).isEqualTo(++revision);
                assertThat(former.put("a", "")).isEqualTo(++revision);
                assertThat(former.keys()).isEqualTo(next.keys());
            }
        }
    }

    @Test
    void aForcedPromotionNeedsALostSourceAndEndsAllWatches() throws Exception {
        source.put("a", "");
        follow();
        var watch = follower.watch();
        assertThatThrownBy(() -> follower.promote(1000)).hasMessageContaining("still runs");
        source.close();

        Tool unconfirmed = Tool.leme("PromoteMain", "--force", "--endpoints", follower.url);
        assertThat(unconfirmed.exitCode()).isOne();
        assertThat(unconfirmed.output())
                .contains("writes after revision 2", "must stay down", "nothing was changed");
        assertThat(follower.promote(1000)).contains("Promoted at revision 1002");

        eventually(() -> watch.received().getLast().getCompactRevision() == 1002);
        assertThat(follower.range(2, false).failedWith("compacted")).isTrue();
        assertThat(follower.put("a", "")).isEqualTo(1003);
        var lease = LeaseTimeToLiveRequest.newBuilder().setID(follower.grant(1)).build();
        eventually(() ->
                follower.call(LeaseGrpc.getLeaseTimeToLiveMethod(), lease).orFail().getTTL() < 0);
    }
}
