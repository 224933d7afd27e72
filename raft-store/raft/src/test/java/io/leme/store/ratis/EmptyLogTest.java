package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.impl.Campaign;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Votes of members that are new, have lost their data, or are far behind.
@Tag("cluster")
class EmptyLogTest {
    private static final TermIndex FAR_AHEAD = TermIndex.valueOf(999, 999);

    @TempDir Path directory;

    /// One member that knows of a commit is left of the first quorum.
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void foundersThatStartLateMakeUpTheQuorum(int size) {
        try (Cluster cluster = Cluster.unstarted(directory, size)) {
            List<Integer> early = cluster.members().subList(0, size / 2 + 1);
            early.forEach(cluster::start);
            Campaign.begin(cluster.node(1).division());
            Cluster.Node first = cluster.leader();
            get(first.submit("before"));
            early.stream().filter(member -> member != first.member()).forEach(cluster::stop);
            try (var dead =
                    new ScriptedLeader(
                            cluster, cluster.others(first.member()).getFirst(), first.member())) {
                // A later term ends the leadership sooner than the silence would.
                var _ = dead.askForVote(TermIndex.valueOf(0, 0), false);
            }

            cluster.members().subList(early.size(), size).forEach(cluster::start);
            Campaign.begin(cluster.node(first.member()).division());

            assertThat(get(cluster.leader().submit("after"))).isEqualTo(new Outcome.Committed());
            eventually(
                    "both lines",
                    () -> cluster.node(size).state().lines().equals(List.of("before", "after")));
        }
    }

    @Test
    void aMemberWithoutDataVotesWhenItKnowsThatItIsNew() {
        try (Cluster cluster = Cluster.unstarted(directory, 3);
                var candidate = new ScriptedLeader(cluster, 2, 1)) {
            cluster.startUnchecked(1);
            assertThat(isGranted(candidate.askForVote(FAR_AHEAD, true))).isFalse();
            assertThat(isGranted(candidate.askForVote(FAR_AHEAD, false))).isFalse();

            cluster.node(1).log().voter().neverRan();

            RequestVoteReplyProto vote = candidate.askForVote(FAR_AHEAD, false);
            assertThat(isGranted(vote)).isTrue();
            // This is what makes candidates of all releases count it.
            assertThat(vote.hasLastEntry()).isFalse();
        }
    }

    @Test
    void aWipedMemberWithholdsItsVoteAlsoWithEntriesAndAfterARestart() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            get(cluster.leader().submit("before"));
            int wiped = cluster.follower().member();
            cluster.stop(wiped);
            cluster.wipe(wiped);
            cluster.startUnchecked(wiped);
            cluster.node(wiped).log().voter().ranBefore();
            eventually(
                    "it has entries", () -> cluster.node(wiped).state().lines().contains("before"));
            cluster.stop(wiped);
            cluster.isolate(wiped);
            cluster.start(wiped);

            try (var candidate =
                    new ScriptedLeader(cluster, cluster.others(wiped).getFirst(), wiped)) {
                assertThat(isGranted(candidate.askForVote(FAR_AHEAD, false))).isFalse();
                cluster.node(wiped).log().voter().refilled();
                assertThat(isGranted(candidate.askForVote(FAR_AHEAD, false))).isTrue();
            }
        }
    }

    @Test
    void aCandidateThatWasAddedMeanwhileGetsTheVoteIfItsLogIsAhead() {
        try (Cluster cluster = Cluster.unstarted(directory, 3);
                var added = new ScriptedLeader(cluster, 8, 1);
                var rival = new ScriptedLeader(cluster, 9, 1)) {
            cluster.start(1);
            Campaign.begin(cluster.node(1).division());

            assertThat(isGranted(added.askForVote(TermIndex.valueOf(0, 0), false))).isFalse();
            assertThat(isGranted(added.askForVote(FAR_AHEAD, true))).isTrue();
            assertThat(isGranted(added.askForVote(FAR_AHEAD, false))).isTrue();
            assertThat(isGranted(rival.askForVote(FAR_AHEAD, false))).isFalse();
        }
    }

    private static boolean isGranted(RequestVoteReplyProto reply) {
        return reply.getServerReply().getSuccess();
    }
}
