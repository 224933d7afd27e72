package io.leme.checkout;

import static io.leme.checkout.Checkout.say;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A running Maven, whose output goes to a log.
final class MavenRun {
    private static final Pattern MODULE =
            Pattern.compile("\\[INFO] Building Leme ([A-Za-z -]+) \\d.* (\\[\\d+/\\d+])");
    private static final Pattern PROBLEM =
            Pattern.compile("^\\[(ERROR|WARN)|^Error|(error|warning):");
    private static final Pattern ADVICE =
            Pattern.compile("^\\[ERROR] (-> )?\\[Help|Re-run Maven|full stack|^\\[[A-Z]*] *$");
    private static final int PROGRESS_SECONDS = 7;

    private final long startNanos = System.nanoTime();
    private final String activity;
    private final Path log;
    private final Process process;

    /// @param activity a phrase such as "building"
    /// @param name of the log
    MavenRun(Checkout checkout, String activity, String name, List<String> arguments)
            throws IOException {
        this.activity = activity;
        this.log =
                Files.createDirectories(checkout.path("target")).resolve("leme-" + name + ".log");
        this.process =
                checkout.process("./mvnw", "--batch-mode", arguments)
                        .redirectInput(Path.of("/dev/null").toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
    }

    long seconds() {
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    }

    /// Reports progress until Maven exits, and prints its errors if it fails.
    void await() throws IOException, InterruptedException {
        try (var output = new BufferedReader(new FileReader(log.toFile(), UTF_8))) {
            long reported = seconds();
            for (boolean exited = false; !exited; ) {
                exited = process.waitFor(Duration.ofMillis(200));
                for (String line : output.lines().toList()) {
                    Matcher module = MODULE.matcher(line);
                    if (module.matches()) {
                        say("  " + module.group(2) + " " + module.group(1));
                        reported = seconds();
                    }
                }
                if (seconds() - reported >= PROGRESS_SECONDS) {
                    reported = seconds();
                    say("  still " + activity + " (" + reported + " s)");
                }
            }
        }
        if (process.exitValue() != 0) {
            List<String> all = Checkout.read(log).lines().toList();
            List<String> problems =
                    all.stream()
                            .filter(PROBLEM.asPredicate().and(ADVICE.asPredicate().negate()))
                            .limit(60)
                            .toList();
            List<String> tail = all.subList(Math.max(0, all.size() - 40), all.size());
            (problems.isEmpty() ? tail : problems).forEach(System.err::println);
            throw new IOException(activity + " failed; all of Maven's output is in " + log);
        }
    }
}
