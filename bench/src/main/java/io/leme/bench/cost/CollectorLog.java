package io.leme.bench.cost;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The young collections in a part of a JVM's log, for the serial and the parallel collector.
record CollectorLog(List<Double> pauseMillis, long promotedBytes) {
    private static final Pattern PAUSE = Pattern.compile("Pause Young .* ([\\d.]+)ms");
    private static final Pattern OLD =
            Pattern.compile("(?:Tenured|ParOldGen): (\\d+)K\\S*->(\\d+)K");

    static String javaOption(Path directory) {
        return "-Xlog:gc,gc+heap:file=" + directory.resolve("gc-%p.log") + ":none:filecount=0";
    }

    static Path file(Path directory, long processId) {
        return directory.resolve("gc-" + processId + ".log");
    }

    static CollectorLog parse(String text) {
        return new CollectorLog(
                PAUSE.matcher(text).results().map(pause -> Double.valueOf(pause.group(1))).toList(),
                OLD.matcher(text)
                        .results()
                        .mapToLong(
                                old -> Long.parseLong(old.group(2)) - Long.parseLong(old.group(1)))
                        .map(kibibytes -> Math.max(0, kibibytes) << 10)
                        .sum());
    }
}
