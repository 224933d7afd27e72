package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.ratis.Cluster.Node;
import io.leme.store.ratis.fixture.Relay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Followers that commit entries before their leader does.
@Tag("cluster")
class FollowerCommitTest {
    private static final byte ECHO = 99;

    @TempDir Path directory;

    @Test
    void anEntryThatOnlyAFollowerKnowsToBeCommittedIsReadEverywhereAndCommittedInTheEnd() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            eventually("flush notices come", () -> followersGetFlushNotices(cluster));
            Node leader = cluster.leader();
            Node quick = cluster.node(cluster.others(leader.member()).getFirst());
            Node late = cluster.node(cluster.others(leader.member()).getLast());
            leader.log().peerCalls().serve(ECHO, CompletableFuture::completedFuture);
            get(late.log().readIndex().await());
            long term = leader.log().leadership().term();
            Relay toQuick = cluster.relay(leader.member(), quick.member());
            Relay toLate = cluster.relay(leader.member(), late.member());

            toLate.cut();
            toQuick.mute();
            var _ = leader.submit("unacknowledged");

            eventually("it is applied", () -> quick.state().lines().contains("unacknowledged"));
            assertThat(quick.log().leadership().term()).isEqualTo(term);
            assertThat(leader.state().lines()).doesNotContain("unacknowledged");
            assertThat(leader.log().leadership().readIndex())
                    .isGreaterThanOrEqualTo(quick.log().leadership().committedIndex());

            CompletableFuture<List<String>> read =
                    late.log().readIndex().await().thenApply(_ -> late.state().lines());
            // The reply to the read has come when that to a later call has.
            get(
                    late.log()
                            .peerCalls()
                            .call(leader.member(), ECHO, new byte[0], Duration.ofMinutes(1)));
            toQuick.heal();
            toQuick.reset();
            eventually(
                    "the leader commits", () -> leader.state().lines().contains("unacknowledged"));
            toLate.heal();
            toLate.reset();

            assertThat(get(read)).contains("unacknowledged");
        }
    }

    @Test
    void amongFourVotersNoFollowerCommitsByItself() {
        try (Cluster cluster = Cluster.start(directory, 4)) {
            Node leader = cluster.leader();

            for (int i = 0; i < 20; i++) {
                eventually("an entry is committed", () -> commits(leader));
            }

            assertThat(cluster.members())
                    .noneMatch(member -> cluster.node(member).log().commitsAsFollower());
        }
    }

    private static boolean followersGetFlushNotices(Cluster cluster) {
        Node leader = cluster.leader();
        return commits(leader)
                && cluster.others(leader.member()).stream()
                        .allMatch(member -> cluster.node(member).log().commitsAsFollower());
    }

    private static boolean commits(Node node) {
        return get(node.submit("line")) instanceof Outcome.Committed;
    }
}
