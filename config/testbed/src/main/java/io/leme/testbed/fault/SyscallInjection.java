package io.leme.testbed.fault;

import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ProcFiles;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.cluster.SystemCommand;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Delays the system calls of a running process, or makes them fail, with `strace`.
final class SyscallInjection {
    private final LocalServer victim;
    private final String calls;
    private final String effect;
    private ServerProcess strace;

    private SyscallInjection(LocalServer victim, String calls, String effect)
            throws IOException, InterruptedException {
        this.victim = victim;
        this.calls = calls;
        this.effect = effect;
        this.strace = attach();
    }

    /// Whether `strace` is installed, and may trace a process that it has not started.
    static boolean isAvailable() {
        String scope = ProcFiles.read("sys/kernel/yama/ptrace_scope");
        boolean allowed =
                scope.isEmpty()
                        || scope.startsWith("0")
                        || System.getProperty("user.name").equals("root");
        return allowed && SystemCommand.exists("strace");
    }

    /// The fault shows when the victim has made one of the calls.
    ///
    /// @param calls their names, with commas between them
    static AppliedFault begin(LocalServer victim, String calls, String effect)
            throws IOException, InterruptedException {
        Path trace = victim.beside(".trace").toAbsolutePath();
        Files.deleteIfExists(trace);
        var injection = new SyscallInjection(victim, calls, effect);
        Pattern call = Pattern.compile("(" + calls.replace(',', '|') + ")\\(");
        return AppliedFault.of(victim, () -> injection.strace.close())
                .keptUpBy(injection::followRestart)
                .shownBy(() -> call.matcher(ProcFiles.read(trace.toString())).find());
    }

    private void followRestart() throws IOException, InterruptedException {
        if (!strace.isAlive() && victim.isAlive()) {
            victim.allowExit();
            strace = attach();
        }
    }

    private ServerProcess attach() throws IOException, InterruptedException {
        List<String> command =
                List.of(
                        "strace",
                        "-Afqq",
                        "--signal=none",
                        "--output=" + victim.beside(".trace"),
                        "--trace=" + calls,
                        "--inject=" + calls + ":" + effect,
                        "--attach=" + victim.pid());
        var started = ServerProcess.start(command, victim.beside(".strace.log"));
        String status = victim.pid() + "/status";
        while (started.isAlive() && ProcFiles.number(ProcFiles.read(status), "TracerPid") == 0) {
            Thread.sleep(Polling.FAST);
        }
        if (!started.isAlive() && victim.isAlive() && !victim.mayExit()) {
            throw new IOException("strace has failed: " + started.logTail());
        }
        return started;
    }
}
