package io.leme.bench.verify;

import io.leme.testbed.cluster.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs rounds with consecutive seeds, until its time is over or a round has found a violation.
public record FaultCampaign(Round round, CampaignPlan plan, Consumer<String> progress) {

    /// Starts servers, runs clients and faults on them, and checks the result.
    public interface Round {
        /// @param duration of the faults
        /// @param directory empty, for the data of servers; its files `*.log` are kept after a
        ///   violation
        /// @return a report for each cluster that was started
        List<RoundReport> run(long seed, Duration duration, Path directory)
                throws IOException, InterruptedException;

        /// Whether the campaign ends although it has time left.
        default boolean isFinished() {
            return false;
        }

        /// What the rounds so far have counted besides their reports.
        default Optional<String> totals() {
            return Optional.empty();
        }
    }

    /// @param duration of the faults of all rounds together
    /// @param directory below which servers keep their data
    /// @param output for the page, and the logs of a failed round
    public record CampaignPlan(
            long seed, Duration duration, Duration roundDuration, Path directory, Path output) {}

    /// Writes the page after each round, so that a campaign that is stopped leaves one.
    ///
    /// @param conditions what was tested where, for the page
    public CampaignReport run(String conditions) throws IOException, InterruptedException {
        var reports = new ArrayList<RoundReport>();
        var report = new CampaignReport(conditions, reports);
        Duration left = plan.duration();
        for (long seed = plan.seed();
                left.isPositive() && report.passed() && !round.isFinished();
                seed++) {
            Duration duration = Collections.min(List.of(left, plan.roundDuration()));
            left = left.minus(duration);
            progress.accept("seed %d: faults for %d s".formatted(seed, duration.toSeconds()));
            reports.addAll(runRound(seed, duration));
            report = new CampaignReport(conditions, reports);
            Files.createDirectories(plan.output());
            Files.writeString(plan.output().resolve("verify.html"), CampaignPage.of(report));
        }
        return report;
    }

    private List<RoundReport> runRound(long seed, Duration duration)
            throws IOException, InterruptedException {
        var data = DataDirectory.create(plan.directory());
        Path directory = data.path();
        boolean passed = false;
        try {
            List<RoundReport> reports = round.run(seed, duration, directory);
            reports.forEach(report -> progress.accept(report.summary()));
            passed = reports.stream().allMatch(RoundReport::passed);
            return reports;
        } finally {
            if (!passed) {
                Path logs = data.copyLogsTo(plan.output().resolve("seed-" + seed));
                progress.accept("The logs of this round are in " + logs);
                progress.accept(
                        "To repeat it, use the same options with --seed %d --duration %d"
                                .formatted(seed, duration.toSeconds()));
            }
            data.close();
        }
    }
}
