package io.leme.bench.verify.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.RoundReport.InjectedAnomaly;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.GatewayFaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("cluster")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class GatewayRoundTest {
    @TempDir private Path directory;

    /// Leaves out the faults that take ten seconds: the start of a gateway, and the long cut.
    @Test
    void twoGatewaysKeepTheirPromisesUnderFaults() throws Exception {
        var round =
                new GatewayRound(
                        ShortLivedJvm.options(),
                        Set.of(FaultKind.ISOLATION, FaultKind.LEADER_MOVE),
                        Set.of(
                                GatewayFaultKind.PAUSE,
                                GatewayFaultKind.CUT,
                                GatewayFaultKind.CONNECTION_RESET));
        var plan = new RoundPlan(1, Duration.ofSeconds(5), 100, Duration.ofMinutes(3), directory);

        RoundReport report = round.run(plan, _ -> {}).getFirst();

        assertThat(report.passed()).as(report.summary()).isTrue();
        assertThat(report.cluster()).containsPattern(" [1-9][0-9]* recreations; 1 restore;");
        assertThat(report.anomalies())
                .extracting(InjectedAnomaly::name)
                .contains("foreign write in team-a", "lost write in team-b")
                .anyMatch(name -> name.startsWith("refused but written in team-"))
                .anyMatch(name -> !name.contains(" in team-"));
    }
}
