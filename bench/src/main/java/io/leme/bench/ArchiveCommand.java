package io.leme.bench;

import io.leme.bench.archive.ArchiveLagRun;
import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs `leme bench archive`: the lag of the continuous archive.
@Command(
        name = "archive",
        description =
                "Starts three members with a continuous archive, and measures how far it is behind"
                        + " puts at a fixed rate.",
        mixinStandardHelpOptions = true)
final class ArchiveCommand implements Callable<Integer> {
    private static final int MEMBERS = 3;
    private static final int MAX_IN_FLIGHT = 1000;

    @Option(
            names = "--archive-url",
            description =
                    "a folder or s3://BUCKET/PREFIX without an archive, which keeps what is"
                            + " written (a temporary folder)")
    private @Nullable String archiveUrl;

    @Option(names = "--rate", description = "puts a second (${DEFAULT-VALUE})")
    private int rate = 1000;

    @Option(names = "--value-bytes", description = "size of a value (${DEFAULT-VALUE})")
    private int valueBytes = 3000;

    @Option(names = "--seconds", description = "length of the measurement (${DEFAULT-VALUE})")
    private int seconds = 60;

    @Option(names = "--warm-up", description = "seconds of load before it (${DEFAULT-VALUE})")
    private int warmUpSeconds = 20;

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the members' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    @Override
    public Integer call() throws IOException, InterruptedException {
        var phases = new Phases(Duration.ofSeconds(warmUpSeconds), Duration.ofSeconds(seconds));
        var pace = new Pace.OpenLoop(rate, MAX_IN_FLIGHT);
        var run = new ArchiveLagRun(MEMBERS, pace, valueBytes, phases);
        Path root = DataDirectory.create(directory).toAbsolutePath();
        try {
            String url = archiveUrl != null ? archiveUrl : root.resolve("archive").toString();
            var result = run.measure(ServerProgram.leme(List.of()), url, root, System.err::println);
            print(result);
            return result.puts().failures() == 0 ? 0 : 1;
        } finally {
            DataDirectory.delete(root);
        }
    }

    private void print(ArchiveLagRun.Result result) {
        System.out.println(MachineDescription.describe());
        System.out.printf(
                Locale.ROOT,
                "%,.0f puts/s of %,d bytes, %,d failed%s%n",
                result.puts().perSecond(),
                valueBytes,
                result.puts().failures(),
                result.puts().firstFailure().map(text -> ": " + text).orElse(""));
        System.out.printf(
                Locale.ROOT,
                "lag: p50 %,.0f ms, p99 %,.0f ms, longest %,.0f ms%n",
                result.lagMillis(50),
                result.lagMillis(99),
                result.lagMillis(100));
    }
}
