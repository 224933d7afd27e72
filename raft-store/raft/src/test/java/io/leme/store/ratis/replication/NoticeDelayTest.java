package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The leader's [NoticeDelay] together with a follower's [NoticeDemand].
final class NoticeDelayTest {
    private final ManualTicker ticker = new ManualTicker();
    private final List<Runnable> alarms = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final NoticeDelay leader = new NoticeDelay(ticker, (_, task) -> alarms.add(task));
    private final NoticeDemand follower = new NoticeDemand();

    @BeforeEach
    void beginARunWithAnIdleFollower() {
        follower.connect(message -> leader.setIdle(NoticeDemand.saysIdle(message)));
        tick(false);
        for (int i = 0; i < NoticeDelay.PROMPT_NOTICES; i++) {
            assertThat(holds("prompt")).isFalse();
        }
        assertThat(holds("first")).isTrue();
    }

    @Test
    void onlyTheLastNoticeOfARunIsSent() {
        ticker.advance(NoticeDelay.DELAY);
        assertThat(holds("last")).isTrue();
        alarms.removeFirst().run();
        assertThat(sent).isEmpty();

        ticker.advance(NoticeDelay.DELAY);
        alarms.removeFirst().run();
        assertThat(sent).containsExactly("last");
        assertThat(alarms).isEmpty();

        ticker.advance(NoticeDelay.END_OF_RUN);
        assertThat(holds("alone")).isFalse();
    }

    @Test
    void aNoticeThatWasOvertakenDoesNotReplaceTheNewerOne() {
        assertThat(leader.tryHold(6, () -> sent.add("older"))).isTrue();
        follower.waiting();

        assertThat(sent).containsExactly("first");
    }

    @Test
    void aCallerGetsTheHeldNoticeAndTheNextOnesAtOnce() {
        follower.waiting();
        assertThat(sent).containsExactly("first");
        assertThat(holds("next")).isFalse();

        tick(false);
        assertThat(holds("idle again")).isTrue();
    }

    @Test
    void aFollowerWithWatchersIsNeverIdle() {
        tick(true);

        assertThat(holds("next")).isFalse();
    }

    @Test
    void aStreamThatIsReplacedHoldsNothingBack() {
        follower.connect(_ -> {});
        tick(false);

        assertThat(sent).containsExactly("first");
        assertThat(holds("next")).isFalse();
    }

    private void tick(boolean needsCommitsAtOnce) {
        for (int i = 0; i <= NoticeDemand.IDLE_TICKS; i++) {
            follower.check(needsCommitsAtOnce);
        }
    }

    private boolean holds(String notice) {
        return leader.tryHold(7, () -> sent.add(notice));
    }
}
