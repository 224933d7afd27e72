package io.leme.bench.overload;

import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ProcessGroup;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.Consumer;

/// Runs all scenarios of a plan against one server. A server that dies or stops answering is
/// replaced, so that the remaining scenarios have results too. For one run.
public final class OverloadRun {
    private final OverloadPlan plan;
    private final Consumer<String> progress;
    private final List<List<String>> rows = new ArrayList<>(List.of(ScenarioRun.HEADING));
    private final List<String> notes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    public OverloadRun(OverloadPlan plan, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    public RunReport run() throws IOException, InterruptedException {
        Queue<OverloadScenario> remaining = new ArrayDeque<>(plan.scenarios());
        while (!remaining.isEmpty()) {
            try (var server = LocalApiServer.up(plan.directory(), plan.javaOptions());
                    var heavy = ApiUser.create(server.endpoint());
                    var ordinary = ApiUser.create(server.endpoint())) {
                runOn(server, heavy, ordinary, remaining);
            }
        }
        return new RunReport(rows, notes, problems);
    }

    private void runOn(
            LocalApiServer server,
            ApiUser heavy,
            ApiUser ordinary,
            Queue<OverloadScenario> remaining)
            throws IOException, InterruptedException {
        var rounds = new ScenarioRounds(server, heavy, plan.amounts());
        while (!remaining.isEmpty()) {
            var run = new ScenarioRun(plan, remaining.remove(), server, ordinary, rounds);
            boolean fit = run.run();
            rows.add(run.row());
            problems.addAll(run.problems());
            progress.accept(
                    String.format(
                            Locale.ROOT,
                            "%s (CPU so far: server %.0f s, driver %.0f s)",
                            String.join("  ", run.row()),
                            server.cpuSeconds(),
                            ProcessGroup.DRIVER.cpuSeconds()));
            run.problems().forEach(progress);
            if (!fit) {
                return;
            }
        }
        if (plan.scenarios().getLast().listsAllPods() && rounds.pods() < plan.amounts().pods()) {
            notes.add(
                    "%d of %d pods fit; the server refused more with 429"
                            .formatted(rounds.pods(), plan.amounts().pods()));
        }
        if (plan.idle().isPositive()) {
            Thread.sleep(plan.idle());
            MemoryUse idle = MemoryUse.of(server);
            notes.add(
                    "after %d s without load: heap %s MB, RSS %s MB"
                            .formatted(
                                    plan.idle().toSeconds(),
                                    MemoryUse.mebibytes(idle.heapBytes()),
                                    MemoryUse.mebibytes(idle.residentBytes())));
        }
    }
}
