package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.ratis.leadership.QuorumWatchdog.LostQuorumDetector;
import io.leme.store.ratis.leadership.QuorumWatchdog.LostQuorumDetector.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LostQuorumDetectorTest {
    private final ElectionTimeout timeout =
            new ElectionTimeout(new ManualTicker(), Duration.ofSeconds(1));
    private final LostQuorumDetector quorum = new LostQuorumDetector(timeout);

    @Test
    void aQuorumIsLostAfterAnElectionTimeout() {
        assertThat(check(50, 0)).isEqualTo(Verdict.HAS_QUORUM);
        assertThat(check(1000, 0)).isEqualTo(Verdict.HAS_QUORUM);
        assertThat(check(1001, 0)).isEqualTo(Verdict.LOST);
    }

    @Test
    void aLeaderThatDidNotRunAsksAgainFirst() {
        assertThat(check(50, 0)).isEqualTo(Verdict.HAS_QUORUM);
        assertThat(check(1100, 700)).isEqualTo(Verdict.ASK_AGAIN);
        assertThat(check(2100, 700)).isEqualTo(Verdict.HAS_QUORUM);
        assertThat(check(2101, 700)).isEqualTo(Verdict.LOST);
    }

    @Test
    void itAsksOnceOnlyHoweverLateItRuns() {
        assertThat(check(1100, 700)).isEqualTo(Verdict.ASK_AGAIN);
        assertThat(check(2200, 5000)).isEqualTo(Verdict.LOST);
    }

    @Test
    void anAnswerBeginsANewSilence() {
        assertThat(check(1100, 700)).isEqualTo(Verdict.ASK_AGAIN);
        assertThat(check(100, 700)).isEqualTo(Verdict.HAS_QUORUM);

        assertThat(timeout.nanos()).isEqualTo(Duration.ofMillis(2200).toNanos());
        assertThat(check(2200, 700)).isEqualTo(Verdict.HAS_QUORUM);
        assertThat(check(2201, 700)).isEqualTo(Verdict.LOST);
    }

    @Test
    void whatWasLostBeforeTheTermDoesNotCount() {
        quorum.reset(Duration.ofSeconds(9).toNanos());

        assertThat(check(1001, 9000)).isEqualTo(Verdict.LOST);
    }

    private Verdict check(long silenceMillis, long lostMillis) {
        return quorum.check(
                Duration.ofMillis(silenceMillis).toNanos(),
                Duration.ofMillis(lostMillis).toNanos());
    }
}
