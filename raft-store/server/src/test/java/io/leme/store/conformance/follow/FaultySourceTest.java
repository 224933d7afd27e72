package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import io.leme.store.conformance.process.WireClient;
import io.leme.store.error.StoreError;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.RangeResponse;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class FaultySourceTest extends TwoSites {
    @Test
    void theCopyOutlastsAWipedSourceUntilTheRightOneReturnsOrItIsPromoted() throws Exception {
        IntStream.range(0, 5).forEach(i -> source.put("data" + i, ""));
        follow();
        var copy = follower.keys();
        String wiped = "--data-dir=" + folder.resolve("wiped");

        source.start(wiped).put("heartbeat", "");
        follower.awaitProblem("which is kept");
        IntStream.range(0, 10).forEach(_ -> source.compact(source.put("heartbeat", "")));
        follower.awaitProblem("contradicts the copy");
        assertThat(follower.copy()).isEqualTo(copy);

        source.start().put("later", "");
        awaitEqualKeys();

        source.start(wiped + "-again").put("heartbeat", "");
        assertThat(follower.promote(1000)).contains("does not continue the copy", "Promoted");
        assertThat(follower.keys()).containsAll(copy);
        eventually(() -> follower.status().getSecondWriter());
    }

    @Test
    void aSnapshotThatDoesNotFitLeavesTheCopy() throws Exception {
        source.put("a", "");
        follow();
        var copy = follower.keys();
        follower.close();
        source.put("large", "x".repeat(1_200_000));
        source.compact(source.put("b", ""));

        follow("--quota-backend-bytes=1000000");
        follower.awaitProblem("NOSPACE");

        assertThat(follower.status().getDiverged()).isTrue();
        assertThat(follower.copy()).isEqualTo(copy);
    }

    @Test
    void aLearnerAndAStrayMemberAreLeftOut() throws Exception {
        source.put("a", "");
        try (var learner = new SourceProxy(source);
                var stray = new Site(folder.resolve("stray"), "")) {
            Status refusal =
                    Status.FAILED_PRECONDITION.withDescription(StoreError.NOT_FOR_LEARNERS.text());
            learner.admission = method -> method.equals("Status") ? Status.OK : refusal;
            String all = String.join(",", learner.flag(), stray.url, source.url);
            follow(all);
            stray.start().put("own", "");

            follow(all, FORWARD, "--follow-accept-any-source");
            WireClient.settled(() -> follower.tryPut("b", "", 0)).orFail();

            assertThat(follower.keys()).hasSize(2).isEqualTo(source.keys());
            assertThat(stray.keys()).hasSize(1);
        }
    }

    @Test
    void aProxyThatShowsOtherKeysThanItsSnapshotIsRefused() throws Exception {
        source.put("a", "");
        try (var proxy = new SourceProxy(source)) {
            proxy.merge(
                    "Range",
                    RangeResponse.newBuilder().addKvs(KeyValue.getDefaultInstance()).build());

            follower.launch(proxy.flag()).awaitProblem("a proxy with a namespace");
        }
    }

    @Test
    void aMemberThatTheFlagLacksForbidsAForcedPromotionAlsoAfterARestart() throws Exception {
        String flag;
        try (var proxy = new SourceProxy(source)) {
            flag = proxy.flag();
            follow(flag);
        }
        follow(flag);

        assertThatThrownBy(() -> follower.promote(1000))
                .hasMessageContaining("still runs at " + source.url);
    }

    @Test
    void anAbortSaysThatItsFenceMayRemainUntilItIsRemoved() throws Exception {
        try (var proxy = new SourceProxy(source)) {
            // So that the standby knows no other way to the source.
            var noMembers =
                    MemberListResponse.newBuilder()
                            .setHeader(source.range(0, true).orFail().getHeader())
                            .build();
            proxy.responses.put("MemberList", _ -> noMembers.toByteArray());
            follow(proxy.flag());
            proxy.admission = _ -> source.alarms().isEmpty() ? Status.OK : Status.UNAVAILABLE;
            var promotion = new FutureTask<>(() -> follower.promote(0));
            Thread.startVirtualThread(promotion);
            eventually(() -> !source.alarms().isEmpty());

            assertThatThrownBy(follower::abort).hasMessageContaining("may stay fenced");
            assertThatThrownBy(promotion::get).hasMessageContaining("may stay fenced");

            proxy.admission = _ -> Status.OK;
            eventually(() -> !follower.status().getSourceMayBeFenced());
            source.put("a", "");
        }
    }

    @Test
    void writesThroughAMemberWithoutTheFlagAreNotServedAsACopy() throws Exception {
        try (var other = new Site(folder.resolve("other"), "")) {
            String cluster =
                    "--initial-cluster=default=" + follower.peerUrl + ",other=" + other.peerUrl;
            var started = new FutureTask<>(() -> other.start(cluster, "--name=other"));
            Thread.startVirtualThread(started);
            follower.launch(cluster, "--follow=" + source.url, FORWARD);
            started.get();

            WireClient.settled(() -> other.tryPut("a", "", 0)).orFail();

            follower.awaitProblem("through a member without --follow");
            assertThat(follower.tryPut("b", "", 0).failedWith("still copying")).isTrue();
        }
    }
}
