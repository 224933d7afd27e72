package io.leme.bench.verify.store;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.RoundPlan;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.recording.Recording;
import io.leme.common.lifecycle.Closer;
import io.leme.machinery.clock.WaitLimit;
import io.leme.testbed.cluster.LocalClusterSettings;
import io.leme.testbed.cluster.ServerProgram;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Rounds in which two clusters take over from each other. The clients' history spans all switches
/// of a round, and has to be that of a single store.
///
/// 1. Random clients use the standby, which forwards their writes to the source.
/// 2. `leme promote` runs, while up to two faults hit the clusters or their link. In a third of the
///    switches the command is killed, and then repeated or aborted.
/// 3. The driver checks that watches have continued, that the former source takes no writes, and
///    that the command has reported the true outcome.
/// 4. The clusters swap roles. An etcd can't follow, so a new Leme replaces it. With `--round 1s`,
///    every switch starts from etcd.
///
/// No fault replaces a member, and one is skipped if its moment passes unseen. A write that takes
/// over 1.5 s counts as failed.
///
/// @param leme the program and the faults of standbys, and the sizes whose pairs the seeds take
/// @param first the source with which each round begins
/// @param switches of all rounds together
/// @param total what they have counted so far
public record SwitchRound(
        StoreRound leme,
        ServerProgram first,
        List<String> promoteCommand,
        int switches,
        SwitchCounts total)
        implements FaultCampaign.Round {
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);
    private static final int SNAPSHOT_COUNT = 1000;

    @Override
    public boolean isFinished() {
        return total.switches >= switches;
    }

    @Override
    public List<RoundReport> run(RoundPlan plan, Consumer<String> progress)
            throws IOException, InterruptedException {
        var counts = new SwitchCounts();
        LocalClusterSettings source = cluster(plan.seed()).with(first);
        LocalClusterSettings standby = cluster(plan.seed() / leme.sizes().size());
        try (var closer = new Closer()) {
            var pair = new ClusterPair(source, standby, plan.directory(), closer);
            RoundContext round = closer.add(new RoundContext(plan, pair::members));
            var recording = Recording.ofStore(round, pair::serving);
            var traffic = KeyTraffic.onStore(recording);
            traffic.writeDirectly(() -> pair.source().members());
            var end = new WaitLimit(plan.duration());
            int left = switches - total.switches;
            do {
                if (counts.switches > 0) {
                    pair.reverse();
                }
                new SwitchScript(this, pair, traffic, counts).run();
            } while (!round.hasViolations() && counts.switches < left && !end.isOver());
            traffic.stop();
            total.add(counts);
            progress.accept("seed " + plan.seed() + ": " + counts);
            var _ = HistoryChecks.check(recording);
            String title = first.name() + " of " + source.size() + " and leme of " + standby.size();
            return List.of(round.report(title));
        }
    }

    private LocalClusterSettings cluster(long turn) {
        return leme.settings(turn, ELECTION_TIMEOUT, SNAPSHOT_COUNT);
    }
}
