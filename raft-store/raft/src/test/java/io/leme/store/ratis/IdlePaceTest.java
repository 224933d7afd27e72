package io.leme.store.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class IdlePaceTest {
    private static final Duration USUAL = Duration.ofMillis(100);
    private static final Duration WITH_PEERS = Duration.ofMillis(200);

    private final ManualTicker ticker = new ManualTicker();
    private boolean atRest = true;
    private boolean alone = true;
    private final IdlePace pace = new IdlePace(ticker, WITH_PEERS, () -> atRest, () -> alone);

    @Test
    void tasksRunRarelyUntilTheNextWrite() {
        assertThat(pace.pause(USUAL)).isEqualTo(USUAL);
        ticker.advance(IdlePace.IDLE_AFTER);
        assertThat(pace.pause(USUAL)).isEqualTo(IdlePace.PERIOD_ALONE);
        assertThat(pace.pause(Duration.ofMinutes(1))).hasMinutes(1);

        pace.wake();

        assertThat(pace.pause(USUAL)).isEqualTo(USUAL);
    }

    @Test
    void tasksOfAMemberWithPeersAreDueTogetherAfterAShortPeriod() {
        alone = false;
        ticker.advance(IdlePace.IDLE_AFTER);
        assertThat(pace.pause(USUAL)).isEqualTo(WITH_PEERS);

        ticker.advance(Duration.ofMillis(30));

        assertThat(pace.pause(USUAL)).hasMillis(170);
        assertThat(pace.pauseOfHeartbeats(Duration.ofMillis(50))).hasMillis(170);
        assertThat(pace.pause(Duration.ofMillis(500))).hasMillis(500);
    }

    @Test
    void heartbeatsToAFirstPeerNeverPauseAsLongAsTheTasksOfAMemberAlone() {
        assertThat(pace.pauseOfHeartbeats(USUAL)).isEqualTo(USUAL);

        ticker.advance(IdlePace.IDLE_AFTER);

        assertThat(pace.pauseOfHeartbeats(USUAL)).isEqualTo(WITH_PEERS);
    }

    @Test
    void aWriteRunsADelayedTaskAtOnceAndOnlyOnce() {
        var runs = new AtomicInteger();
        ticker.advance(IdlePace.IDLE_AFTER);
        try (var thread = new ScheduledThreadPoolExecutor(1)) {
            thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
            pace.schedule(thread, USUAL, runs::incrementAndGet);

            pace.wake();
            pace.wake();
        }

        assertThat(runs).hasValue(1);
    }

    @Test
    void aWriteDuringADelayedRunDoesNotRepeatIt() {
        var runs = new AtomicInteger();
        ticker.advance(IdlePace.IDLE_AFTER);
        try (var thread = new ScheduledThreadPoolExecutor(1)) {
            pace.schedule(
                    thread,
                    USUAL,
                    () -> {
                        runs.incrementAndGet();
                        pace.wake();
                    });

            List.copyOf(thread.getQueue()).forEach(Runnable::run);
        }

        assertThat(runs).hasValue(1);
    }

    @Test
    void aMemberThatIsNotAtRestKeepsItsPace() {
        atRest = false;
        ticker.advance(IdlePace.IDLE_AFTER);

        assertThat(pace.pause(USUAL)).isEqualTo(USUAL);
        assertThat(pace.pauseOfHeartbeats(USUAL)).isEqualTo(USUAL);
    }
}
