package io.leme.bench.verify.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.bench.ShortLivedJvm;
import io.leme.bench.verify.CampaignReport;
import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.recording.Recording;
import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Short campaigns on real members, in which each kind of fault happens once.
@Tag("process")
@Tag("cluster")
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class StoreRoundTest {
    /// For a machine that other tests keep busy.
    private static final Duration BOUND = Duration.ofMinutes(2);

    private static final int RATE = 300;
    private static final Set<FaultKind> NEED_PROGRAMS =
            EnumSet.range(FaultKind.CLOCK_JUMP, FaultKind.POWER_CUT);

    private final ServerProgram leme = ServerProgram.leme(ShortLivedJvm.options());

    @TempDir Path directory;

    @Test
    void threeMembersKeepTheirPromisesUnderFaultsOfProcessesNetworkAndFiles() throws Exception {
        Set<FaultKind> kinds = EnumSet.allOf(FaultKind.class);
        kinds.removeAll(NEED_PROGRAMS);
        // Each of these takes long, because it starts members, as the flipped bit in the log does.
        kinds.removeAll(
                List.of(
                        FaultKind.RELEASE_CHANGE,
                        FaultKind.MEMBER_CHANGE,
                        FaultKind.BIT_FLIP_IN_STATE,
                        FaultKind.SNAPSHOT));

        CampaignReport report = run(3, kinds);

        assertThat(report.rounds().getFirst().anomalies()).hasSizeGreaterThanOrEqualTo(3);
        assertThat(directory.resolve("output/verify.html"))
                .content()
                .contains("Passed: ", "kill-all", "<svg");
    }

    @Test
    void aSingleMemberKeepsThemOnAFailingDiskAndAfterARestore() throws Exception {
        Programs.require("strace", "mkfs.ext4");
        Set<FaultKind> kinds = EnumSet.copyOf(NEED_PROGRAMS);
        kinds.add(FaultKind.SNAPSHOT);
        for (FaultKind kind : kinds) {
            Optional<String> missing = kind.missingPrerequisite(leme, directory);
            Assumptions.assumeTrue(
                    missing.isEmpty(), () -> kind + " needs " + missing.orElseThrow());
        }

        var _ = run(1, kinds);
    }

    @Test
    void theFinalKeysAreReadAfterALateWrite() throws Exception {
        var plan = new RoundPlan(1, BOUND, RATE, BOUND, directory);
        try (var cluster = LocalCluster.start(leme, 1, directory, Network.PLAIN);
                var round = new RoundContext(plan, cluster::members)) {
            var writesLeft = ThreadLocal.withInitial(AtomicInteger::new);
            Supplier<List<LocalMember>> writing =
                    () -> {
                        if (writesLeft.get().getAndDecrement() > 0) {
                            var _ = cluster.members().getFirst().put("late", ByteString.EMPTY);
                        }
                        return cluster.members();
                    };
            var recording = Recording.ofStore(round, writing);
            // The check asks for the members before its reads, and again before the hashes.
            writesLeft.get().set(2);

            new FinalStateCheck(recording, round).run();

            assertThat(round.hasViolations()).isFalse();
            assertThat(recording.all(KvCall.class).map(KvCall::revision))
                    .contains(recording.baseRevision() + 2);
        }
    }

    private CampaignReport run(int members, Set<FaultKind> kinds)
            throws IOException, InterruptedException {
        Duration least = Duration.ofSeconds(8);
        var plan = new RoundPlan(1, least, RATE, BOUND, directory);
        var round = new StoreRound(leme, List.of(members), kinds, true);
        var progress = new ArrayList<String>();

        CampaignReport report =
                new FaultCampaign(round, plan, directory.resolve("output"), progress::add)
                        .run(least, "a test");

        assertThat(report.passed()).as(() -> String.join("\n", progress)).isTrue();
        assertThat(report.faultCounts()).hasSameSizeAs(kinds);
        return report;
    }
}
