package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.PeerIds;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

class CommitRuleTest {
    @Test
    void anEntryIsCommittedWhenMoreThanHalfOfTheVotersHaveIt() {
        assertThat(onMajority(7)).isEqualTo(7);
        assertThat(onMajority(7, 9)).isEqualTo(7);
        assertThat(onMajority(9, 5, 7)).isEqualTo(7);
        assertThat(onMajority(9, 8, 5, 7)).isEqualTo(7);
        assertThat(onMajority(1, 9, 8, 2, 7)).isEqualTo(7);
    }

    @Test
    void nothingIsCommittedWhereNobodyVotes() {
        assertThat(onMajority()).isEqualTo(RaftLog.INVALID_LOG_INDEX);
    }

    @Test
    void entriesThatCannotBeReadYetAreLeftToRatis() {
        LogEntryHeader plain = entry(LogEntryBodyCase.STATEMACHINELOGENTRY);
        LogEntryHeader members = entry(LogEntryBodyCase.CONFIGURATIONENTRY);

        assertThat(CommitRule.arePlain(new LogEntryHeader[] {plain, plain}, 2)).isTrue();
        assertThat(CommitRule.arePlain(new LogEntryHeader[] {plain}, 2)).isFalse();
        assertThat(CommitRule.arePlain(new LogEntryHeader[] {plain, members}, 2)).isFalse();
    }

    private static LogEntryHeader entry(LogEntryBodyCase kind) {
        return LogEntryHeader.valueOf(TermIndex.valueOf(1, 1), kind);
    }

    private static long onMajority(int... last) {
        List<RaftPeer> voters =
                IntStream.range(0, last.length)
                        .mapToObj(i -> RaftPeer.newBuilder().setId(PeerIds.peer(i)).build())
                        .toList();
        return CommitRule.onMajority(voters, id -> last[(int) PeerIds.member(id)]);
    }
}
