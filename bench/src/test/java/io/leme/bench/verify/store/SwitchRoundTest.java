package io.leme.bench.verify.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.verify.CampaignReport;
import io.leme.bench.verify.FaultCampaign;
import io.leme.testbed.cluster.ClusterSettings;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.AlarmType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("cluster")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class SwitchRoundTest {
    /// For a machine that other tests keep busy.
    private static final Duration BOUND = Duration.ofMinutes(2);

    private static final int RATE = 50;

    /// Gives one fault and one kill, at a stage that can't pass unseen.
    private static final long SEED = 20;

    private final List<String> options = ShortLivedJvm.options();
    private final ServerProgram leme = ServerProgram.leme(options);

    @TempDir Path directory;

    @Test
    void twoClustersSwitchBackAndForthUnderFaults() throws Exception {
        var round = new SwitchRound(settings(Set.of(FaultKind.PARTITION)), 2, _ -> {});
        Duration unlimited = Duration.ofHours(1);
        var plan =
                new FaultCampaign.CampaignPlan(
                        SEED,
                        unlimited.multipliedBy(2),
                        unlimited,
                        directory,
                        directory.resolve("output"));
        var progress = new ArrayList<String>();

        CampaignReport report = new FaultCampaign(round, plan, progress::add).run("a test");

        assertThat(report.passed()).as(() -> String.join("\n", progress)).isTrue();
        assertThat(report.faultCounts()).containsOnlyKeys("link-partition");
        assertThat(round.totals().orElseThrow())
                .startsWith("2 switches")
                .contains("killed at: comparison 1");
    }

    @Test
    void aDisarmedFenceIsAViolation() throws Exception {
        var single = ClusterSettings.plain(leme, 1, Network.FAULTY);
        try (var pair = ClusterPair.start(single, single, directory)) {
            var recording = new Recording(StoreRound.readAll(pair.source().cluster(), BOUND));
            var script =
                    new SwitchScript(
                            settings(Set.of()),
                            pair,
                            recording,
                            new SwitchCounts(),
                            directory,
                            new SplittableRandom(1));
            try (var _ = Traffic.onStore(pair::serving, recording, RATE, new SplittableRandom(1))) {
                script.run();
            }
            assertThat(recording.report(1, "", List::of).violations()).isEmpty();

            var source = pair.source().members().getFirst();
            Polling.until(
                    BOUND,
                    () -> {
                        source.disarm(AlarmType.CORRUPT);
                        script.checkFence();
                        return recording.hasViolations();
                    });

            assertThat(recording.report(1, "", List::of).summary())
                    .contains("both clusters take writes");
        }
    }

    private SwitchRound.Settings settings(Set<FaultKind> kinds) {
        return new SwitchRound.Settings(
                leme,
                leme,
                ServerProgram.lemePromoteCommand(options),
                List.of(1),
                kinds,
                RATE,
                BOUND);
    }
}
