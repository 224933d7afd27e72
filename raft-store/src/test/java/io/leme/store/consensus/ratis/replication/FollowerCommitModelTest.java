package io.leme.store.consensus.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ratis.replication.RaftModel.Member;
import io.leme.store.consensus.ratis.replication.RaftModel.Notices;
import org.junit.jupiter.api.Test;

/// Checks the rule of [FollowerCommit] in every state of a small model, and that the model finds
/// the faults of similar rules.
///
/// - `leme.model.entries`: the length of a log; 1 unless given
class FollowerCommitModelTest {
    private static final int ENTRIES = Integer.getInteger("leme.model.entries", 1);

    @Test
    void whatAFollowerCommitsIsInTheLogOfEveryLaterLeader() {
        var model = new RaftModel(ENTRIES, Notices.AFTER_FLUSH, FollowerCommitModelTest::rule);

        assertThat(model.findViolation()).isEmpty();
        assertThat(model.longestCommit()).isEqualTo(ENTRIES);
    }

    @Test
    void anEntryThatALaterLeaderHasSentMustNotCountForAnOldNotice() {
        var model =
                new RaftModel(
                        ENTRIES,
                        Notices.AFTER_FLUSH,
                        (follower, notice) ->
                                new LogPosition(
                                        notice.term(),
                                        Math.min(notice.index(), follower.flushed())));

        assertThat(model.findViolation()).isPresent();
    }

    @Test
    void aNoticeMustNotLeaveBeforeTheFlush() {
        var model = new RaftModel(ENTRIES, Notices.AFTER_APPEND, FollowerCommitModelTest::rule);

        assertThat(model.findViolation()).isPresent();
    }

    private static LogPosition rule(Member follower, LogPosition notice) {
        return FollowerCommit.committed(follower.acknowledged(), notice, follower.term());
    }
}
