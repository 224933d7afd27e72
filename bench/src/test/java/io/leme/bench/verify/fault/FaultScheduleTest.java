package io.leme.bench.verify.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.verify.FaultSpan;
import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.RoundRecorder;
import io.leme.bench.verify.RoundReport;
import io.leme.testbed.fault.Fault;
import io.leme.testbed.fault.FaultType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
    private static final Duration BOUND = Duration.ofMillis(100);

    private final ScriptedSystem system = new ScriptedSystem();

    private static final class ScriptedSystem implements SystemUnderFaults {
        private int faults;
        private boolean hadFault;
        private Optional<String> stuckAfterFault = Optional.empty();
        private boolean servesUnderFaults = true;
        private boolean dueUnderFaults = true;
        private Optional<String> exitUnderFaults = Optional.empty();

        @Override
        public boolean isDue() {
            return faults == 0 || dueUnderFaults;
        }

        @Override
        public boolean servedSince(long nanos) {
            return faults == 0 || servesUnderFaults;
        }

        @Override
        public Optional<String> stuckServer() {
            return stuckAfterFault.filter(_ -> hadFault && faults == 0);
        }

        @Override
        public Optional<String> unexpectedExit() {
            return exitUnderFaults.filter(_ -> faults > 0);
        }
    }

    @Test
    void aSystemThatDoesNotServeWhileItShouldViolatesLiveness() throws Exception {
        system.servesUnderFaults = false;

        assertThat(run(Duration.ofMinutes(1), false).violations())
                .extracting(GuaranteeViolation::check)
                .containsExactly("liveness");
        assertThat(system.faults).isZero();
    }

    @Test
    void aServerThatDoesNotReturnViolatesLivenessAlthoughTheOthersServe() throws Exception {
        system.stuckAfterFault = Optional.of("m1");

        assertThat(run(Duration.ZERO, true).violations())
                .extracting(GuaranteeViolation::text)
                .singleElement()
                .asString()
                .startsWith("m1 has no fault and has not served");
    }

    @Test
    void withoutAQuorumNoServiceIsDue() throws Exception {
        system.servesUnderFaults = false;
        system.dueUnderFaults = false;

        RoundReport result = run(Duration.ZERO, true);

        assertThat(result.violations()).isEmpty();
        assertThat(result.faults()).extracting(FaultSpan::kind).containsExactlyInAnyOrder("a", "b");
        assertThat(system.faults).isZero();
    }

    @Test
    void anUnexpectedExitEndsTheSchedule() throws Exception {
        system.exitUnderFaults = Optional.of("m1 has exited");

        assertThat(run(Duration.ofMinutes(1), false).violations())
                .extracting(GuaranteeViolation::text)
                .containsExactly("m1 has exited");
    }

    private RoundReport run(Duration duration, boolean everyKind) throws Exception {
        FaultType.Injector counted =
                _ -> {
                    system.faults++;
                    system.hadFault = true;
                    return Optional.of(Fault.of("m1", () -> system.faults--));
                };
        List<FaultType> types = List.of(new FaultType("a", counted), new FaultType("b", counted));
        var recorder = new RoundRecorder();
        var schedule = new FaultSchedule(types, system, BOUND, new SplittableRandom(1), recorder);
        assertThat(schedule.run(duration, everyKind)).isNotEqualTo(recorder.hasViolations());
        return recorder.report(1, "scripted", List::of);
    }
}
