package io.leme.store.ratis;

import static io.leme.store.ratis.gaps.Entries.after;
import static io.leme.store.ratis.gaps.Entries.message;
import static io.leme.store.ratis.gaps.Entries.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.gaps.Entries;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One member whose leader, member 1, is lost at the worst moment of a change.
@Tag("server")
class ChangingVotersTest {
    private static final long TERM = 7;
    private static final List<Integer> STABLE = List.of();

    @TempDir Path directory;
    private Cluster cluster;
    private ScriptedLeader leader;
    private RaftServer.Division member;

    @AfterEach
    void stop() {
        leader.close();
        cluster.close();
    }

    /// The leader has crashed before the last two entries were on its own disk.
    @Test
    void oneThatLeavesTwoVotersStaysAndVotesForTheOther() {
        start(2, 2);
        leader.send(
                message(
                        TERM,
                        write(TERM, 0),
                        voters(1, List.of(1, 2), STABLE),
                        write(TERM, 2),
                        voters(3, List.of(1), List.of(1, 2))));
        leader.close();
        cluster.passTimeUntil(
                "its election timer has run out", () -> member.getInfo().getLeaderId() == null);

        leader = new ScriptedLeader(cluster, 1, 2);
        assertThat(votesFor(0)).isFalse();
        assertThat(votesFor(1)).isTrue();
        assertThat(cluster.node(2).halts()).isEmpty();
    }

    /// It may be the only one beside the leader that has entry 1, which is then committed.
    @Test
    void oneThatLeavesThreeVotersDefendsItsWholeLog() {
        start(3, 3);
        leader.send(
                message(
                        TERM,
                        voters(0, List.of(1, 2, 3), STABLE),
                        write(TERM, 1),
                        voters(2, List.of(1, 2), List.of(1, 2, 3))));

        assertThat(votesFor(1)).isFalse();
        assertThat(votesFor(2)).isTrue();
    }

    @Test
    void oneThatJoinsDefendsOnlyWhatIsCommitted() {
        start(3, 4);
        leader.send(
                message(
                                TERM,
                                voters(0, List.of(1, 2, 3), STABLE),
                                voters(1, List.of(1, 2, 3, 4), List.of(1, 2, 3)),
                                write(TERM, 2))
                        .setLeaderCommit(1)
                        .setInitializing(true));

        assertThat(votesFor(0)).isFalse();
        assertThat(votesFor(1)).isTrue();
    }

    @Test
    void oneThatHasJoinedDefendsItsWholeLogAndMayStandBeforeItIsTold() {
        start(1, 2);
        leader.send(message(TERM, voters(0, List.of(1, 2), List.of(1))).setInitializing(true));
        assertThat(member.getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.STARTING);

        leader.send(after(TERM, voters(1, List.of(1, 2), STABLE)).setInitializing(true));
        leader.send(after(TERM, write(TERM, 2)).setInitializing(true));

        assertThat(member.getInfo().getLifeCycleState()).isEqualTo(LifeCycle.State.RUNNING);
        assertThat(votesFor(1)).isFalse();
    }

    /// Two new voters beside a single old one are a quorum of which that one may know nothing.
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "2, false"})
    void oneThatJoinsDoesNotStandUntilItsLogHasTheWholeChange(int oldVoters, boolean endIsOffered) {
        start(oldVoters, 3);
        leader.send(
                message(TERM, voters(0, List.of(1, 2, 3), List.of(1, 2).subList(0, oldVoters))));
        if (endIsOffered) {
            leader.offerSnapshot(Entries.notification(TERM, voters(5, List.of(1, 2, 3), STABLE)));
            assertThat(member.getRaftConf().getLogEntryIndex()).isEqualTo(5);
        }
        leader.close();

        cluster.passTimeUntil(
                "its election timer has run out", () -> member.getInfo().getLeaderId() == null);

        assertThat(member.getInfo().isFollower()).isTrue();
    }

    @Test
    void lateMessagesLeaveTheConfigurationInForce() {
        start(3, 2);
        LogEntryProto first = voters(0, List.of(1, 2, 3), STABLE);
        leader.send(message(TERM, first, voters(1, List.of(1, 2), List.of(1, 2, 3))));

        leader.send(message(TERM, first));
        leader.offerSnapshot(Entries.notification(TERM - 1, first));
        leader.offerSnapshot(Entries.notification(TERM, first));
        assertThat(member.getRaftConf().getLogEntryIndex()).isEqualTo(1);
    }

    @Test
    void aConfigurationWhoseEntryIsReplacedGoesOutOfForce() {
        start(3, 2);
        leader.send(message(TERM, write(TERM, 0), voters(1, List.of(1, 2), List.of(1, 2, 3))));

        leader.send(message(TERM + 1, write(TERM + 1, 0)));

        assertThat(member.getRaftConf().getCurrentPeers()).hasSize(3);
    }

    @Test
    void aConfigurationThatReplacesAnEntryIsInForce() {
        start(3, 2);
        leader.send(message(TERM - 1, write(TERM - 1, 0)));

        leader.send(message(TERM, voters(0, List.of(1, 2), List.of(1, 2, 3))));

        assertThat(member.getRaftConf().getCurrentPeers()).hasSize(2);
    }

    @Test
    void theFirstEntryOfADeposedLeaderIsNotCommittedByAHeartbeat() {
        start(3, 2);
        leader.send(message(TERM, voters(0, List.of(1, 2, 3), STABLE)));

        leader.send(message(TERM + 1).setLeaderCommit(0));

        assertThat(member.getRaftLog().getLastCommittedIndex()).isEqualTo(-1);
        assertThat(leader.send(message(TERM + 1, write(TERM + 1, 0)).setLeaderCommit(0)))
                .isEqualTo(AppendResult.SUCCESS);
        assertThat(member.getRaftLog().getLastCommittedIndex()).isZero();
    }

    private void start(int founders, int id) {
        cluster = Cluster.unstarted(directory, founders, Math.max(founders, id));
        leader = new ScriptedLeader(cluster, 1, id);
        cluster.start(id);
        member = cluster.node(id).division();
    }

    private boolean votesFor(long lastIndex) {
        return leader.askForVote(TermIndex.valueOf(TERM, lastIndex), false)
                .getServerReply()
                .getSuccess();
    }

    private LogEntryProto voters(long index, List<Integer> now, List<Integer> before) {
        return Entries.voters(
                TERM,
                index,
                now.stream().map(this::peer).toList(),
                before.stream().map(this::peer).toList());
    }

    private RaftPeer peer(int id) {
        return RaftPeer.newBuilder()
                .setId(PeerIds.peer(id))
                .setAddress("127.0.0.1:" + cluster.port(id))
                .build();
    }
}
