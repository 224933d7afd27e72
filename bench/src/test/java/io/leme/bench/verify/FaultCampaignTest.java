package io.leme.bench.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.verify.RoundReport.FaultSpan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultCampaignTest {
    private static final Duration ROUND = Duration.ofSeconds(1);

    @TempDir Path directory;

    @Test
    void aCampaignWithoutAFaultFails() throws Exception {
        CampaignReport report = runWithAFaultAt(0);

        assertThat(report.passed()).isFalse();
        assertThat(report.verdict()).startsWith("FAILED, as no fault was injected");
    }

    @Test
    void aRoundWithoutAFaultDoesNotEndTheCampaign() throws Exception {
        assertThat(runWithAFaultAt(2).passed()).isTrue();
    }

    /// Runs the seeds 1 and 2.
    private CampaignReport runWithAFaultAt(long seed) throws IOException, InterruptedException {
        FaultCampaign.Round round =
                (plan, _) -> {
                    var operations = new LatencySeries();
                    long now = System.nanoTime();
                    operations.add(now, now + 1, true);
                    List<FaultSpan> faults =
                            plan.seed() == seed
                                    ? List.of(new FaultSpan("kill", "a", now, now + 1))
                                    : List.of();
                    return List.of(
                            new RoundReport(
                                    plan.seed(), "", operations, faults, 0, List.of(), List.of()));
                };
        var first = new RoundPlan(1, ROUND, 1, ROUND, directory);
        return new FaultCampaign(round, first, directory.resolve("output"), _ -> {})
                .run(ROUND.multipliedBy(2), "a test");
    }
}
