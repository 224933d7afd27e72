package io.leme.testbed.cluster;

/// CPU time and resident memory of a process. Both are 0 if it has exited, and without `/proc`.
public record ProcessUsage(double cpuSeconds, long residentBytes) {
    /// Linux reports CPU time in hundredths of a second on all platforms.
    private static final double TICKS_PER_SECOND = 100.0;

    private static final int USER_TICKS_FIELD = 11;
    private static final int KERNEL_TICKS_FIELD = 12;

    public static ProcessUsage of(long pid) {
        String stat = ProcFiles.read(pid + "/stat");
        return new ProcessUsage(
                stat.isEmpty() ? 0 : cpuSeconds(stat),
                residentBytes(ProcFiles.read(pid + "/status")));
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

    static long residentBytes(String status) {
        return ProcFiles.number(status, "VmRSS") * 1024;
    }
}
