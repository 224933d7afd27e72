package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Bytes;
import io.leme.store.command.Command;
import io.leme.store.command.Put;
import io.leme.store.consensus.groupcommit.SimulatedStore.Hardware;
import io.leme.store.fairness.TestCall;
import java.util.EnumSet;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Switches off each rule of [WriteScheduler] in turn, on a [SimulatedStore].
final class SchedulingGainsTest {
    private static final long MILLI = 1_000_000;
    private static final Set<SchedulingRule> ALL = EnumSet.allOf(SchedulingRule.class);

    /// Callers that each wait for their answer, and call the members in turn.
    ///
    /// @param pauseNanos the mean of a random pause before each write
    private record Callers(int count, int valueBytes, long pauseNanos) {}

    private static final Callers NOBODY = new Callers(0, 0, 0);

    @SuppressWarnings("ImmutableEnumChecker") // Its fields are records of numbers.
    private enum Load {
        ONE_CALLER(new Hardware(2 * MILLI, MILLI), new Callers(1, 1000, 0), NOBODY),
        FEW_CALLERS(new Hardware(MILLI / 2, 2 * MILLI), new Callers(24, 1000, 0), NOBODY),
        DISTANT(new Hardware(40 * MILLI, MILLI), new Callers(20, 3000, 20 * MILLI), NOBODY),
        MANY_CALLERS(new Hardware(MILLI / 2, MILLI), new Callers(256, 256, 0), NOBODY),
        LARGE_VALUES(new Hardware(MILLI / 2, 2 * MILLI), new Callers(64, 30_000, 0), NOBODY),
        BESIDE_FLOOD(
                new Hardware(MILLI / 2, MILLI),
                new Callers(1, 1000, 10 * MILLI),
                new Callers(32, 200_000, 0)),
        BESIDE_LARGE_FLOOD(
                new Hardware(MILLI / 2, MILLI),
                new Callers(1, 1000, 10 * MILLI),
                new Callers(32, 500_000, 0));

        final Hardware hardware;
        final Callers measured;
        final Callers neighbours;

        Load(Hardware hardware, Callers measured, Callers neighbours) {
            this.hardware = hardware;
            this.measured = measured;
            this.neighbours = neighbours;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRuleShortensTheWritesOfItsLoad(SchedulingRule rule) {
        Load load =
                switch (rule) {
                    case TURNS -> Load.BESIDE_FLOOD;
                    case SMALL_FIRST, SMALL_APART -> Load.BESIDE_LARGE_FLOOD;
                    case FORWARD_AT_ONCE -> Load.FEW_CALLERS;
                    case JOIN -> Load.MANY_CALLERS;
                    case PIPELINE -> Load.DISTANT;
                    case OVERLAP_LARGE -> Load.LARGE_VALUES;
                };

        assertThat(meanNanos(load, without(rule)) / meanNanos(load, ALL)).isGreaterThan(1.1);
    }

    @Test
    void aSingleCallerIsNeverDelayed() {
        assertThat(meanNanos(Load.ONE_CALLER, ALL)).isEqualTo(meanNanos(Load.ONE_CALLER, Set.of()));
    }

    private static Set<SchedulingRule> without(SchedulingRule rule) {
        return EnumSet.complementOf(EnumSet.of(rule));
    }

    private static double meanNanos(Load load, Set<SchedulingRule> rules) {
        var store = new SimulatedStore(load.hardware, rules);
        var measured = new Client(store, load.measured, "measured");
        var _ = new Client(store, load.neighbours, "neighbour");
        long flightNanos = load.hardware.roundTripNanos() + 5 * MILLI;
        store.time.runFor(20 * flightNanos);
        measured.latencies = new LongSummaryStatistics();
        store.time.runFor(400 * flightNanos);

        assertThat(measured.latencies.getCount()).isGreaterThan(5);
        return measured.latencies.getAverage();
    }

    private static final class Client {
        private final Random random = new Random(1);
        private final SimulatedStore store;
        private final Callers callers;
        private final Command put;
        private final TestCall call;
        private LongSummaryStatistics latencies = new LongSummaryStatistics();
        private int turn;

        Client(SimulatedStore store, Callers callers, String name) {
            this.store = store;
            this.callers = callers;
            this.call = new TestCall(name, 1);
            this.put =
                    new Put(
                            Bytes.utf8("key"),
                            Bytes.wrap(new byte[callers.valueBytes]),
                            0,
                            false,
                            false,
                            false);
            for (int i = 0; i < callers.count; i++) {
                pause();
            }
        }

        /// A client also takes a random moment to handle an answer.
        private void pause() {
            double meanNanos = callers.pauseNanos + MILLI / 10.0;
            store.time.after((long) (random.nextExponential() * meanNanos), this::write);
        }

        private void write() {
            long begunNanos = store.time.nanos();
            store.write(
                    turn++,
                    put,
                    call,
                    () -> {
                        latencies.accept(store.time.nanos() - begunNanos);
                        pause();
                    });
        }
    }
}
