package io.leme.testbed.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Delays the syncs or reads of a running process, or makes them fail, with `strace`.
///
/// @param trace the file that lists the affected calls
public record SyscallInjection(ServerProcess strace, Path trace) implements AutoCloseable {
    /// A delay that outlasts every fault.
    public static final Duration HANG = Duration.ofHours(1);

    private static final String SYNCS = "fsync,fdatasync";

    /// RocksDB reads table files with this call, and sockets are not read with it.
    private static final String READS = "pread64";

    private static final int CHECK_MILLIS = 5;

    /// Whether `strace` is installed, and may trace a process that it has not started.
    public static boolean isAvailable() {
        String scope = ProcFiles.read("sys/kernel/yama/ptrace_scope");
        boolean allowed =
                scope.isEmpty()
                        || scope.startsWith("0")
                        || System.getProperty("user.name").equals("root");
        return allowed && SystemCommand.exists("strace");
    }

    public static SyscallInjection delaySyncs(FaultyMember member, Duration delay)
            throws IOException, InterruptedException {
        return attach(member, SYNCS, delayBy(delay));
    }

    public static SyscallInjection hangReads(FaultyMember member)
            throws IOException, InterruptedException {
        return attach(member, READS, delayBy(HANG));
    }

    private static String delayBy(Duration delay) {
        return "delay_enter=" + delay.toMillis() + "ms";
    }

    /// The failed call syncs nothing.
    ///
    /// @param once whether only the first sync of each thread fails
    public static SyscallInjection failSyncs(FaultyMember member, boolean once)
            throws IOException, InterruptedException {
        return attach(member, SYNCS, "error=EIO" + (once ? ":when=1" : ""));
    }

    private static SyscallInjection attach(FaultyMember member, String calls, String effect)
            throws IOException, InterruptedException {
        Path trace = member.file(".trace");
        Files.deleteIfExists(trace);
        List<String> command =
                List.of(
                        "strace",
                        "-fqq",
                        "--signal=none",
                        "--output=" + trace,
                        "--trace=" + calls,
                        "--inject=" + calls + ":" + effect,
                        "--attach=" + member.pid());
        var strace = ServerProcess.start(command, member.file(".strace.log"));
        while (strace.isAlive() && !isTraced(member.pid())) {
            Thread.sleep(CHECK_MILLIS);
        }
        if (!strace.isAlive() && member.isAlive() && !member.mayExit()) {
            throw new IOException("strace has failed: " + strace.logTail());
        }
        return new SyscallInjection(strace, trace);
    }

    /// Whether the process has made one of the affected calls.
    public boolean hasHit() {
        String calls = ProcFiles.read(trace.toAbsolutePath().toString());
        return calls.contains("sync(") || calls.contains(READS + "(");
    }

    private static boolean isTraced(long pid) {
        return ProcFiles.number(ProcFiles.read(pid + "/status"), "TracerPid") != 0;
    }

    @Override
    public void close() {
        strace.close();
    }
}
