package io.leme.bench.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// CPU time and resident memory of a process, read from Linux' `/proc`. Both are 0 if there is no
/// `/proc` or no such process.
public record ProcessUsage(double cpuSeconds, long residentBytes) {
    /// Linux reports CPU time in hundredths of a second on all platforms.
    private static final double TICKS_PER_SECOND = 100.0;

    private static final int USER_TICKS_FIELD = 11;
    private static final int KERNEL_TICKS_FIELD = 12;

    public static ProcessUsage of(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            return new ProcessUsage(
                    cpuSeconds(Files.readString(process.resolve("stat"))),
                    residentBytes(Files.readAllLines(process.resolve("status"))));
        } catch (IOException e) {
            return new ProcessUsage(0, 0);
        }
    }

    /// CPU time of several processes.
    public static double cpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(pid -> of(pid).cpuSeconds()).sum();
    }

    /// The usage of this process.
    public static ProcessUsage own() {
        return of(ProcessHandle.current().pid());
    }

    /// Counts the fields after the program name, because the name is in parentheses and may contain
    /// blanks.
    static double cpuSeconds(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long ticks =
                Long.parseLong(fields[USER_TICKS_FIELD])
                        + Long.parseLong(fields[KERNEL_TICKS_FIELD]);
        return ticks / TICKS_PER_SECOND;
    }

    /// The most resident memory that a process has had.
    public static long peakResidentBytes(long pid) {
        try {
            return bytes(
                    Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")), "VmHWM:");
        } catch (IOException e) {
            return 0;
        }
    }

    static long residentBytes(List<String> status) {
        return bytes(status, "VmRSS:");
    }

    private static long bytes(List<String> status, String field) {
        for (String line : status) {
            if (line.startsWith(field)) {
                String kibibytes = line.replaceAll("[^0-9]", "");
                return Long.parseLong(kibibytes) * 1024;
            }
        }
        return 0;
    }
}
