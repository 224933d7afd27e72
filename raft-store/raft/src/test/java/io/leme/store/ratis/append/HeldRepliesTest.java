package io.leme.store.ratis.append;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import org.junit.jupiter.api.Test;

class HeldRepliesTest {
    private static final Outcome COMMITTED = new Outcome.Committed();

    private final HeldReplies replies = new HeldReplies();

    @Test
    void aCommitIsReportedAtTheNextTick() {
        replies.appending(3_000);
        var reply = replies.hold(COMMITTED);
        assertThat(reply).isNotDone();

        replies.tick();

        assertThat(reply).isCompletedWithValue(COMMITTED);
    }

    @Test
    void failuresAreReportedAtOnce() {
        assertThat(replies.hold(new Outcome.NotAppended("not leader"))).isCompleted();
        assertThat(replies.hold(new Outcome.Unknown("deposed"))).isCompleted();
    }

    @Test
    void manySmallEntriesAreNoLightLoad() {
        for (int i = 0; i < HeldReplies.LIGHT_BYTES / HeldReplies.MIN_ENTRY_BYTES; i++) {
            replies.appending(1);
            assertThat(replies.hold(COMMITTED)).isNotDone();
        }

        replies.appending(1);

        assertThat(replies.hold(COMMITTED)).isCompleted();
    }

    @Test
    void repliesAreHeldAgainAfterAWholeTickOfLightLoad() {
        replies.appending(HeldReplies.LIGHT_BYTES + 1);
        replies.tick();
        assertThat(replies.hold(COMMITTED)).isCompleted();

        replies.tick();

        assertThat(replies.hold(COMMITTED)).isNotDone();
    }
}
