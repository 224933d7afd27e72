package io.leme.bench.rig;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.SpreadTable;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The commands that run a cluster with real workers.
public record RigCommands(CommandLine line) implements BenchCommand {
    /// Two kubelets take 220 pods, some of which are add-ons.
    private static final int MAX_PODS = 200;

    private static final double MEBIBYTE = 1 << 20;

    public int rig() throws IOException, InterruptedException {
        var settings =
                new RigSettings(
                        line.choice("--control-plane", RigControlPlane.Kind.class),
                        line.path("--network"),
                        line.all("--image").stream().map(Path::of).toList(),
                        javaOptions(),
                        tempDirectory());
        try (Rig rig = Rig.start(settings)) {
            if (!line.operands().isEmpty()) {
                var command = new ProcessBuilder(rig.control.entering(line.operands()));
                return command.inheritIO().start().waitFor();
            }
            String addresses =
                    rig.machines().stream()
                            .map(each -> "%-14s %s".formatted(each.name(), each.address()))
                            .collect(Collectors.joining("\n  "));
            System.out.printf(
                    """
                    The cluster is ready. Its logs are in %1$s.
                      %2$s

                    In another shell, as root:
                      %1$s/enter.sh control-plane
                      kubectl create deployment web --image %3$s --replicas 2
                      kubectl create service nodeport web --tcp 80:8080 --node-port 30080

                    Ctrl-C removes everything.
                    """,
                    rig.directory(), addresses, Rig.WEB_IMAGE);
            Thread.sleep(Long.MAX_VALUE);
            return 0;
        }
    }

    public int controlPlanes() throws IOException, InterruptedException {
        int pods = line.number("--pods", 1, MAX_PODS);
        int rounds = line.number("--rounds", 1, 100);
        Phases idle = phases();
        Map<RigSettings, SpreadTable> costs = new LinkedHashMap<>();
        for (var kind : line.choices("--contenders", RigControlPlane.Kind.class)) {
            if (kind == RigControlPlane.Kind.KUBEADM) {
                throw new UsageException(
                        "--contenders: the static pods of kubeadm are not measured");
            }
            var settings =
                    new RigSettings(
                            kind, Optional.empty(), List.of(), javaOptions(), tempDirectory());
            settings.check();
            costs.put(settings, new SpreadTable());
        }
        for (int round = 1; round <= rounds; round++) {
            for (var each : costs.entrySet()) {
                System.err.printf("round %d of %d: %s%n", round, rounds, name(each.getKey()));
                try (Rig rig = Rig.start(each.getKey())) {
                    System.err.println("measuring");
                    measure(rig, idle, pods, each.getValue());
                }
            }
        }
        var table = new ResultCollector(_ -> {});
        costs.forEach((settings, cost) -> {
            table.put("", name(settings));
            cost.figures()
                    .forEach(figure -> table.put(figure, TextTable.cell(cost.spread(figure))));
            table.endRow("");
        });
        System.out.printf("%s; %d pods%n%s", machine(), pods, table.text());
        return 0;
    }

    /// Measures the control plane while it is idle, and from the start of `kubectl create` until
    /// all pods of a Deployment are ready. They are *bound* when all have nodes.
    ///
    /// @param idle the wait after the start, and the time that is measured after it
    private static void measure(Rig rig, Phases idle, int pods, SpreadTable cost)
            throws IOException, InterruptedException {
        ProcessGroup servers = rig.controlPlane;
        // The watch starts first, so that its start is not measured.
        String watch = "kubectl get pods --watch --field-selector spec.nodeName!= -o name";
        ServerProcess bound = rig.control.start("bound", Machine.words(watch));
        Thread.sleep(idle.warmUp());
        var used = new ResourceMeter(servers);
        used.start();
        Thread.sleep(idle.measure());
        used.stop();
        cost.add("idle CPU %", 100 * used.cpuSeconds() / used.seconds());
        cost.add("idle RSS MB", servers.residentBytes().sum() / MEBIBYTE);

        used.start();
        rig.kubectl("create deployment load --image " + Rig.PAUSE_IMAGE + " --replicas " + pods);
        bound.awaitReady("the Deployment", Polling.FAST, () -> boundPods(bound.logText()) >= pods);
        used.stop();
        cost.add("until bound s", used.seconds());
        bound.process().children().forEach(ProcessHandle::destroy);
        rig.await("rollout status deployment/load");
        used.stop();
        cost.add("CPU s", used.cpuSeconds());
        cost.add("RSS MB", servers.residentBytes().sum() / MEBIBYTE);
    }

    private static long boundPods(String watched) {
        return watched.lines().filter(line -> line.startsWith("pod/load-")).distinct().count();
    }

    private static String name(RigSettings settings) {
        return settings.controlPlane().name().toLowerCase(Locale.ROOT);
    }
}
