package io.leme.bench.verify.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.verify.CampaignReport;
import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.recording.Recording;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.load.Polling;
import io.leme.wire.rpc.AlarmType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
        var round = settings(Set.of(FaultKind.PARTITION));
        Duration unlimited = Duration.ofHours(1);
        var plan = new RoundPlan(SEED, unlimited, RATE, BOUND, directory);
        var progress = new ArrayList<String>();

        CampaignReport report =
                new FaultCampaign(round, plan, directory.resolve("output"), progress::add)
                        .run(unlimited.multipliedBy(2), "a test");

        assertThat(report.passed()).as(() -> String.join("\n", progress)).isTrue();
        assertThat(report.faultCounts()).containsOnlyKeys("link-partition");
        assertThat(round.total().toString())
                .startsWith("2 switches")
                .contains("killed at: comparison 1");
    }

    @Test
    void aDisarmedFenceIsAViolation() throws Exception {
        var single = LocalClusterSettings.plain(leme, 1, Network.FAULTY);
        var plan = new RoundPlan(1, Duration.ZERO, RATE, BOUND, directory);
        try (var closer = new Closer()) {
            var pair = new ClusterPair(single, single, directory, closer);
            RoundContext round = closer.add(new RoundContext(plan, pair::members));
            var recording = Recording.ofStore(round, pair::serving);
            var traffic = KeyTraffic.onStore(recording);
            var script = new SwitchScript(settings(Set.of()), pair, traffic, new SwitchCounts());
            script.run();
            traffic.stop();
            assertThat(round.report("").violations()).isEmpty();

            var source = pair.source().members().getFirst();
            Polling.until(
                    BOUND,
                    () -> {
                        source.disarm(AlarmType.CORRUPT);
                        script.checkFence();
                        return round.hasViolations();
                    });

            assertThat(round.report("").summary()).contains("both clusters take writes");

            var _ = HistoryChecks.check(recording);
            assertThat(directory.resolve("history.log"))
                    .content()
                    .contains("Commit[", " answered {");
        }
    }

    private SwitchRound settings(Set<FaultKind> kinds) {
        var standby = new StoreRound(leme, List.of(1), kinds, false);
        return new SwitchRound(
                standby, leme, ServerProgram.lemePromoteCommand(options), 2, new SwitchCounts());
    }
}
