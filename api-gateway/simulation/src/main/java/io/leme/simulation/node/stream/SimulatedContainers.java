package io.leme.simulation.node.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.view.RestartPolicy;
import io.leme.simulation.node.stream.shell.ShellClock;
import io.leme.simulation.node.stream.shell.ShellStatement;
import io.leme.simulation.node.stream.shell.SimulatedShell;
import io.leme.simulation.node.stream.shell.Stdio;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The logs, processes and ports of the containers on simulated nodes.
///
/// Methods throw an [ApiException] BadRequest if an annotation that they need is not valid.
///
/// Threads: any.
public final class SimulatedContainers {
    private static final int MAX_FILE_BYTES = 32 * 1024 * 1024;
    private static final PodLogOptions NEW_LINES =
            new PodLogOptions(
                    true,
                    false,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(0L),
                    Optional.empty());

    private final CurrentPods pods;
    private final WrittenFiles written = new WrittenFiles(MAX_FILE_BYTES);

    /// @param clock cluster time
    public SimulatedContainers(SimulatedPods pods, InstantSource clock) {
        this.pods = new CurrentPods(pods, clock);
    }

    /// Any thread may close the stream, which ends a read that follows the log.
    ///
    /// @throws ApiException BadRequest if the container has no such log
    public InputStream log(ObjectNode pod, String container, PodLogOptions options) {
        return new LogStream(new PodContainer(pod, container), options, pods);
    }

    /// The files that commands have written so far.
    public WrittenFiles.Saved saveFiles() {
        return written.save();
    }

    public boolean isRunning(ObjectNode pod, String container) {
        return new PodContainer(pod, container).isRunning();
    }

    /// @param command not empty
    /// @return the exit code
    public int exec(ObjectNode pod, String container, List<String> command, Stdio stdio)
            throws IOException, InterruptedException {
        var target = new PodContainer(pod, container);
        var machine = ContainerEnvironment.forShell(target, written, new LiveClock(target, pods));
        return SimulatedShell.exec(machine, command, stdio);
    }

    /// Runs a shell, a script or `cat` if the container is one that reads its input. Otherwise it
    /// sends the new lines of the log.
    public void attach(ObjectNode pod, String container, Stdio stdio)
            throws IOException, InterruptedException {
        var target = new PodContainer(pod, container);
        if (target.waitsForInput()) {
            int exitCode = exec(pod, container, inputReader(target), stdio);
            if (target.spec().path("stdinOnce").asBoolean()) {
                endRun(target, exitCode);
            }
            return;
        }
        stdio.in().close();
        try (InputStream lines = log(pod, container, NEW_LINES)) {
            lines.transferTo(stdio.withLineDiscipline().out());
        }
    }

    private static List<String> inputReader(PodContainer container) {
        List<String> command = container.command();
        if (ShellStatement.isScriptOnInput(command)) {
            return ContainerEnvironment.expandedCommand(container);
        }
        boolean cat =
                !command.isEmpty() && SimulatedShell.baseName(command.getFirst()).equals("cat");
        return List.of(cat ? "cat" : "sh");
    }

    /// Tells the node that this run of the container has ended, for which `kubectl run -i` waits.
    private void endRun(PodContainer container, int exitCode) {
        Map<String, String> stages = new LinkedHashMap<>();
        stages.put(container.stageKey("run-for"), "0s");
        stages.put(container.stageKey("exit-code"), Integer.toString(exitCode));
        if (!RestartPolicy.NEVER.is(container.pod().at("/spec/restartPolicy"))) {
            int runs = container.status().path("restartCount").asInt() + 1;
            stages.put(container.stageKey("first-runs"), Integer.toString(runs));
        }
        pods.pods().annotate(container.meta(), stages);
    }

    /// Empty if nothing listens on the port now.
    public Optional<SimulatedPort> connect(ObjectNode pod, int port) {
        return pods.current(pod).flatMap(current -> SimulatedPort.find(current, port));
    }

    /// The time of a command that a client runs: cluster time, while the container runs.
    record LiveClock(PodContainer container, CurrentPods pods) implements ShellClock {
        @Override
        public Instant now() {
            return pods.clock().instant();
        }

        /// False also if the container has restarted since the command began.
        @Override
        public boolean isRunning() {
            return pods.current(container)
                    .filter(now -> now.isRunning() && now.runId().equals(container.runId()))
                    .isPresent();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            Instant end = now().plus(time);
            while (now().isBefore(end) && isRunning()) {
                Thread.sleep(CurrentPods.POLL_INTERVAL);
            }
        }
    }
}
