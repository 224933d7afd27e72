package io.leme.bench.verify;

import io.leme.testbed.cluster.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// Runs rounds with consecutive seeds, until its time is over or a round has found a violation.
///
/// @param first the plan of the first round, with the directory below which each has its own
/// @param output for the page, and the logs of a failed round
public record FaultCampaign(Round round, RoundPlan first, Path output, Consumer<String> progress) {

    /// Starts servers, runs clients and faults on them, and checks the result.
    public interface Round {
        /// @return a report for each cluster that was started
        List<RoundReport> run(RoundPlan plan, Consumer<String> progress)
                throws IOException, InterruptedException;

        /// Whether the campaign ends although it has time left.
        default boolean isFinished() {
            return false;
        }
    }

    /// Writes the page after each round, so that a campaign that is stopped leaves one.
    ///
    /// @param total the duration of the faults of all rounds together
    /// @param conditions what was tested where, for the page
    public CampaignReport run(Duration total, String conditions)
            throws IOException, InterruptedException {
        var reports = new ArrayList<RoundReport>();
        var report = new CampaignReport(conditions, reports);
        Duration left = total;
        long seed = first.seed();
        while (left.isPositive() && report.hasOnlyPassedRounds() && !round.isFinished()) {
            Duration duration = Collections.min(List.of(left, first.duration()));
            left = left.minus(duration);
            progress.accept("seed %d: faults for %d s".formatted(seed, duration.toSeconds()));
            reports.addAll(runRound(seed++, duration));
            report = new CampaignReport(conditions, List.copyOf(reports));
            Files.writeString(
                    Files.createDirectories(output).resolve("verify.html"), report.page());
        }
        return report;
    }

    private List<RoundReport> runRound(long seed, Duration duration)
            throws IOException, InterruptedException {
        var data = DataDirectory.create(first.directory());
        var plan = new RoundPlan(seed, duration, first.rate(), first.bound(), data.path());
        boolean passed = false;
        try {
            List<RoundReport> reports = round.run(plan, progress);
            reports.forEach(report -> progress.accept(report.summary()));
            passed = reports.stream().allMatch(RoundReport::passed);
            return reports;
        } finally {
            if (!passed) {
                Path logs = data.copyLogsTo(output.resolve("seed-" + seed));
                progress.accept("The logs of this round are in " + logs);
                String flags = "--seed %d --duration %d".formatted(seed, duration.toSeconds());
                progress.accept("To repeat it, use the same options with " + flags);
            }
            data.close();
        }
    }
}
