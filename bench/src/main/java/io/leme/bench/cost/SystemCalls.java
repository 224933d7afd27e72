package io.leme.bench.cost;

import io.leme.bench.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Counts the system calls of processes with strace, because Linux has no counter for them.
final class SystemCalls {
    private static final Pattern TOTAL = Pattern.compile("(\\d+) +total");
    private static final int POLL_MILLIS = 20;
    private static final int MAX_POLLS = 500;

    private SystemCalls() {}

    /// @param log a file for the output of strace
    /// @return NaN if strace is not installed, or may not attach
    static double during(Runnable load, List<Long> processIds, Path log)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "strace", "-fc", "-Ucalls,name"));
        processIds.forEach(id -> command.add("-p" + id));
        Files.deleteIfExists(log);
        try (ServerProcess strace = ServerProcess.start(command, log)) {
            String attached = processIds.getLast() + " attached";
            for (int polls = 0; !Files.readString(log).contains(attached); polls++) {
                if (!strace.isAlive() || polls == MAX_POLLS) {
                    return Double.NaN;
                }
                Thread.sleep(POLL_MILLIS);
            }
            load.run();
        }
        Matcher total = TOTAL.matcher(Files.readString(log));
        return total.find() ? Long.parseLong(total.group(1)) : Double.NaN;
    }
}
