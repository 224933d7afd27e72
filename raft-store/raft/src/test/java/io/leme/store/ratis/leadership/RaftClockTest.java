package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RaftClockTest {
    private static final Duration TICK = Duration.ofMillis(100);

    private final ManualTicker real = new ManualTicker();

    /// Tasks for the event loop, which runs them when the test lets it.
    private final Queue<Runnable> eventLoop = new ArrayDeque<>();

    private final RaftClock clock = new RaftClock(real, TICK, eventLoop::add);

    @Test
    void itGoesWithTheRealClockWhileMessagesAreRead() {
        for (int tick = 0; tick < 50; tick++) {
            clock.tick();
            readMessages();
            real.advance(TICK);
        }

        assertThat(clock.nanos()).isEqualTo(TICK.multipliedBy(50).toNanos());
        assertThat(clock.lostNanos()).isZero();
    }

    @Test
    void itIsAsExactAsTheRealClock() {
        clock.tick();
        readMessages();
        real.advance(Duration.ofMillis(3));

        assertThat(clock.nanos()).isEqualTo(Duration.ofMillis(3).toNanos());
    }

    @Test
    void itStandsStillWhileNobodyReadsMessages() {
        clock.tick();
        for (int tick = 0; tick < 50; tick++) {
            real.advance(TICK);
            clock.tick();
        }

        assertThat(clock.nanos()).isZero();
        assertThat(clock.lostNanos()).isEqualTo(TICK.multipliedBy(50).toNanos());
        assertThat(eventLoop).hasSize(1);
    }

    @Test
    void aPauseOfTheProcessCountsAsTwoTicks() {
        clock.tick();
        readMessages();
        real.advance(Duration.ofMinutes(1));

        assertThat(clock.nanos()).isEqualTo(TICK.multipliedBy(2).toNanos());
    }

    @Test
    void itNeverGoesBack() {
        long last = clock.nanos();
        for (int step = 0; step < 1000; step++) {
            if (step % 7 == 0) {
                clock.tick();
            }
            if (step % 11 == 0) {
                readMessages();
            }
            real.advance(Duration.ofMillis(step % 97));
            assertThat(clock.nanos()).isGreaterThanOrEqualTo(last);
            last = clock.nanos();
        }
        assertThat(last).isPositive();
    }

    private void readMessages() {
        while (!eventLoop.isEmpty()) {
            eventLoop.remove().run();
        }
    }
}
