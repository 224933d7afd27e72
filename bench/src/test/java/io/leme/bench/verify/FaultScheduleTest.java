package io.leme.bench.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.verify.FaultSchedule.SystemUnderFaults;
import io.leme.bench.verify.RoundReport.FaultSpan;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.fault.AppliedFault;
import io.leme.testbed.fault.NamedFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultScheduleTest {
    private static final Duration BOUND = Duration.ofMillis(100);

    @TempDir static Path directory;

    private final ScriptedSystem system = new ScriptedSystem();

    private static final class ScriptedSystem implements SystemUnderFaults {
        private final LocalServer exited =
                new LocalServer(directory.resolve("m1")) {
                    @Override
                    protected List<String> command() {
                        return List.of("true");
                    }
                };
        private int faults;
        private boolean hadFault;
        private Optional<String> stuckAfterFault = Optional.empty();
        private boolean servesUnderFaults = true;
        private boolean dueUnderFaults = true;
        private boolean exitsUnderFaults;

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

        /// A server that has exited, as soon as there is a fault.
        List<LocalServer> servers() {
            return exitsUnderFaults && faults > 0 ? List.of(exited) : List.of();
        }
    }

    @Test
    void aSystemThatDoesNotServeWhileItShouldViolatesLiveness() throws Exception {
        system.servesUnderFaults = false;

        assertThat(run(Duration.ofMinutes(1), false).violations())
                .extracting(GuaranteeViolation::guarantee)
                .containsExactly(Guarantee.LIVENESS);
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
        system.exitsUnderFaults = true;
        system.exited.start();
        system.exited.process().awaitExit(Duration.ofMinutes(1));

        assertThat(run(Duration.ofMinutes(1), false).violations())
                .extracting(GuaranteeViolation::text)
                .singleElement()
                .asString()
                .startsWith("m1 has exited");
    }

    @Test
    void theFaultsOfASeedDoNotDependOnTheNumberOfClients() throws Exception {
        var draws = new HashSet<Long>();
        NamedFault.Injector drawing =
                random -> Optional.of(AppliedFault.of(draws.add(random.nextLong()), () -> {}));
        for (int clients = 0; clients < 2; clients++) {
            var round = new RoundContext(new RoundPlan(1, BOUND, 1, BOUND, directory), List::of);
            Stream.generate(round::newRandom).limit(clients).forEach(_ -> {});
            new FaultSchedule(List.of(new NamedFault("a", drawing)), system, round)
                    .run(Duration.ZERO, true);
        }

        assertThat(draws).hasSize(1);
    }

    private RoundReport run(Duration duration, boolean everyKind) throws Exception {
        NamedFault.Injector counted =
                _ -> {
                    system.faults++;
                    system.hadFault = true;
                    return Optional.of(AppliedFault.of("m1", () -> system.faults--));
                };
        List<NamedFault> types =
                List.of(new NamedFault("a", counted), new NamedFault("b", counted));
        var round =
                new RoundContext(new RoundPlan(1, duration, 1, BOUND, directory), system::servers);
        new FaultSchedule(types, system, round).run(duration, everyKind);
        return round.report("scripted");
    }
}
