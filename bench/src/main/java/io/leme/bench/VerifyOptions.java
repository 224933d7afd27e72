package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.report.CampaignReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import picocli.CommandLine.Option;

/// The options of all campaigns of `leme bench verify`.
final class VerifyOptions {
    @Option(
            names = "--seed",
            description = "of the first round; later ones count up (default: random)")
    private long seed = new SplittableRandom().nextInt(1_000_000_000);

    @Option(
            names = "--duration",
            description = "seconds of faults, without starts and checks (${DEFAULT-VALUE})")
    private int seconds = 60;

    @Option(
            names = "--round",
            description = "seconds after which a new cluster is started (${DEFAULT-VALUE})")
    private int roundSeconds = 60;

    @Option(
            names = "--bound",
            description =
                    "seconds within which a connected quorum has to serve,"
                            + " with the start of its members (${DEFAULT-VALUE})")
    private int boundSeconds = 30;

    @Option(
            names = "--java-opts",
            description =
                    "JVM options for the servers, which run too briefly"
                            + " for the optimizing compiler (${DEFAULT-VALUE})")
    private String javaOptions = "-XX:TieredStopAtLevel=1";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the servers' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Option(
            names = "--output",
            description =
                    "directory of the page, and of the logs of a failed round (${DEFAULT-VALUE})")
    private Path output = Path.of("leme-bench-verify");

    Duration bound() {
        return Duration.ofSeconds(boundSeconds);
    }

    List<String> javaOptions() {
        return ServerProgram.javaOptions(javaOptions);
    }

    Path directory() {
        return directory;
    }

    /// Runs a campaign, prints its progress and its verdict, and returns the exit status.
    ///
    /// @param subject what is verified, for the page
    int run(FaultCampaign.Round round, String subject) throws IOException, InterruptedException {
        if (seconds < 1 || roundSeconds < 1 || boundSeconds < 1) {
            throw new IllegalArgumentException(
                    "--duration, --round and --bound must be at least 1");
        }
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalStateException("the faults of a campaign need Linux");
        }
        var plan =
                new FaultCampaign.CampaignPlan(
                        seed,
                        Duration.ofSeconds(seconds),
                        Duration.ofSeconds(roundSeconds),
                        directory,
                        output);
        CampaignReport report =
                new FaultCampaign(round, plan, System.err::println)
                        .run(subject + "; " + MachineDescription.describe());
        System.out.println(report.faultSummary());
        System.out.println(report.verdict());
        System.out.println("Timeline: " + output.resolve("verify.html"));
        return report.passed() ? 0 : 1;
    }
}
