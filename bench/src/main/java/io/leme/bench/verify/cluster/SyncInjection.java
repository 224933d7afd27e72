package io.leme.bench.verify.cluster;

import io.leme.bench.cluster.ProcFiles;
import io.leme.bench.cluster.ServerProcess;
import io.leme.bench.cluster.SystemCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Delays the syncs of a running process, or makes them fail, with `strace`.
public record SyncInjection(ServerProcess strace) implements AutoCloseable {
    private static final String CALLS = "fsync,fdatasync";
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

    public static SyncInjection delay(FaultyMember member, Duration delay)
            throws IOException, InterruptedException {
        return attach(member, "delay_enter=" + delay.toNanos() / 1000);
    }

    /// The failed call syncs nothing.
    ///
    /// @param once whether only the first sync of each thread fails
    public static SyncInjection fail(FaultyMember member, boolean once)
            throws IOException, InterruptedException {
        return attach(member, "error=EIO" + (once ? ":when=1" : ""));
    }

    private static SyncInjection attach(FaultyMember member, String effect)
            throws IOException, InterruptedException {
        List<String> command =
                List.of(
                        "strace",
                        "-fq",
                        "--output=/dev/null",
                        "--trace=" + CALLS,
                        "--inject=" + CALLS + ":" + effect,
                        "--attach=" + member.pid());
        var strace = ServerProcess.start(command, member.file(".strace.log"));
        while (strace.isAlive() && !isTraced(member.pid())) {
            Thread.sleep(CHECK_MILLIS);
        }
        if (!strace.isAlive() && member.isAlive() && !member.mayExit()) {
            throw new IOException("strace has failed: " + strace.logTail());
        }
        return new SyncInjection(strace);
    }

    private static boolean isTraced(long pid) {
        return ProcFiles.number(ProcFiles.read(pid + "/status"), "TracerPid") != 0;
    }

    @Override
    public void close() {
        strace.close();
    }
}
