package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

class BatchDelayTest {
    private static final Duration TRIP = Duration.ofMillis(1);

    /// Longer than the wait that follows a [#TRIP].
    private static final Duration LONG = Duration.ofMillis(2);

    private final ManualTicker ticker = new ManualTicker();
    private final List<Duration> alarms = new ArrayList<>();
    private double load;
    private final BatchDelay stragglers =
            new BatchDelay(ticker, () -> load, (pause, task) -> alarms.add(pause), () -> {});

    @Test
    void whoIsAloneDoesNotWait() {
        assertThat(stragglers.shouldWait(1)).as("at first").isFalse();
        land(1, 0);
        assertThat(stragglers.shouldWait(1)).as("when answered").isFalse();
    }

    @Test
    void whoeverWasAnsweredIsAwaitedByThoseWhoWaitAlready() {
        land(5, 3);

        assertThat(stragglers.shouldWait(3)).isTrue();
        assertThat(stragglers.shouldWait(7)).isTrue();
        assertThat(stragglers.shouldWait(8)).isFalse();
        assertThat(alarms).as("one for all").containsExactly(Duration.ofNanos(1_500_000));
    }

    @Test
    void theWaitIsBoundedHoweverLongTheLastTripTook() {
        land(5, 3, Duration.ofSeconds(1));
        assertThat(stragglers.shouldWait(3)).isTrue();

        ticker.advance(Duration.ofMillis(3));
        assertThat(stragglers.shouldWait(3)).isFalse();
    }

    @Test
    void theBusierTheProcessorsTheLongerTheWait() {
        load = 0.4;
        land(5, 3);
        assertThat(stragglers.shouldWait(3)).isTrue();
        load = 0.55;
        land(5, 3);
        assertThat(stragglers.shouldWait(3)).isTrue();
        load = 1;
        land(5, 3);
        assertThat(stragglers.shouldWait(3)).isTrue();
        ticker.advance(Duration.ofNanos(10_499_999));
        assertThat(stragglers.shouldWait(3)).isTrue();
        ticker.advance(Duration.ofNanos(1));
        assertThat(stragglers.shouldWait(3)).isFalse();
    }

    @Test
    void aCallerThatMayHaveGoneToAnotherMemberIsAwaitedBriefly() {
        load = 1;
        stragglers.expectRotation();
        for (int batch = 0; batch < 30; batch++) {
            land(batch % 3 == 0 ? 2 : 3, 0);
        }

        assertThat(stragglers.shouldWait(2)).isTrue();
        ticker.advance(Duration.ofMillis(2));
        assertThat(stragglers.shouldWait(2)).isFalse();
        land(2, 0);
        assertThat(stragglers.shouldWait(2)).as("a third may come").isTrue();
        land(1, 0);
        assertThat(stragglers.shouldWait(1)).as("a single caller").isFalse();
    }

    @Test
    void afterWaitsInVainThereAreFewerAndFewer() {
        assertThat(waitsOf(100, 1)).isBetween(3, 8);
    }

    @Test
    void insistingDelaysABatchEvenAfterUnsuccessfulWaits() {
        for (int batch = 0; batch < 20; batch++) {
            stragglers.insist();
            assertThat(waitsOf(1, 1)).isOne();
        }
        assertThat(waitsOf(20, 1)).isZero();
    }

    @Test
    void aWaitThatBringsMostOfThemIsNotInVain() {
        assertThat(waitsOf(100, 8)).isEqualTo(100);
    }

    /// Twenty callers, each of which comes back 200 us after its answer.
    @Test
    void callersWhoWaitForAnswersTravelTogether() {
        Traffic traffic = new Traffic();
        traffic.comeEvery(150, 20);
        traffic.comesBackAfter(200);

        traffic.run(20_000);

        assertThat(traffic.largest()).isEqualTo(20);
        assertThat(traffic.last()).isGreaterThanOrEqualTo(19);
    }

    /// One every 100 us, whatever becomes of the others.
    @Test
    void callersWhoComeWhenTheyLikeAreSeldomAwaited() {
        Traffic traffic = new Traffic();
        traffic.comeEvery(100, 10_000);

        traffic.run(1_000_000);

        assertThat(traffic.meanMicros())
                .as("a trip takes 1 ms, and on average half of one is spent waiting for it")
                .isLessThan(1_700);
    }

    /// Callers, batches of any size one at a time, and the time, in steps of 10 us.
    private final class Traffic {
        private static final int STEP_MICROS = 10;
        private static final int TRIP_MICROS = 1_000;

        private final PriorityQueue<Integer> coming = new PriorityQueue<>();
        private final List<Integer> queue = new ArrayList<>();
        private final List<Integer> travelling = new ArrayList<>();
        private final List<Integer> sizes = new ArrayList<>();
        private int back = -1;
        private int leftMicros;
        private long leftNanos;
        private long answered;
        private long waitedMicros;

        void comeEvery(int micros, int callers) {
            for (int caller = 0; caller < callers; caller++) {
                coming.add(caller * micros);
            }
        }

        void comesBackAfter(int micros) {
            back = micros;
        }

        void run(int untilMicros) {
            for (int now = 0; now < untilMicros; now += STEP_MICROS) {
                while (!coming.isEmpty() && coming.peek() <= now) {
                    queue.add(coming.remove());
                }
                if (!travelling.isEmpty() && now - leftMicros >= TRIP_MICROS) {
                    land(now);
                }
                if (travelling.isEmpty()
                        && !queue.isEmpty()
                        && !stragglers.shouldWait(queue.size())) {
                    travelling.addAll(queue);
                    sizes.add(queue.size());
                    queue.clear();
                    leftMicros = now;
                    leftNanos = ticker.nanos();
                }
                ticker.advance(Duration.ofNanos(1_000L * STEP_MICROS));
            }
        }

        private void land(int now) {
            for (int came : travelling) {
                answered++;
                waitedMicros += now - came;
                if (back >= 0) {
                    coming.add(now + back);
                }
            }
            stragglers.batchCompleted(travelling.size(), leftNanos, queue.size());
            travelling.clear();
        }

        int largest() {
            return Collections.max(sizes);
        }

        int last() {
            return sizes.getLast();
        }

        long meanMicros() {
            return waitedMicros / answered;
        }
    }

    /// How many of so many landings were followed by a wait, when `back` of ten had come by its
    /// end.
    private int waitsOf(int landings, int back) {
        int waits = 0;
        for (int i = 0; i < landings; i++) {
            land(9, 1);
            waits += stragglers.shouldWait(1) ? 1 : 0;
            ticker.advance(LONG);
            assertThat(stragglers.shouldWait(back)).isFalse();
        }
        return waits;
    }

    private void land(long amount, long waiting) {
        land(amount, waiting, TRIP);
    }

    private void land(long amount, long waiting, Duration trip) {
        long left = ticker.nanos();
        ticker.advance(trip);
        stragglers.batchCompleted(amount, left, waiting);
    }
}
