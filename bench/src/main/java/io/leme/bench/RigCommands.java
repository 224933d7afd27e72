package io.leme.bench;

import io.leme.bench.rig.ControlPlaneCost;
import io.leme.bench.rig.Rig;
import io.leme.bench.rig.RigControlPlane;
import io.leme.bench.rig.RigSettings;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Spread;
import io.leme.testbed.report.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// The commands that run a cluster with real workers.
record RigCommands(CommandLine line) implements BenchCommand {
    /// Two kubelets take 220 pods, some of which are add-ons.
    private static final int MAX_PODS = 200;

    private static final double MEBIBYTE = 1 << 20;

    int rig() throws IOException, InterruptedException {
        var settings =
                new RigSettings(
                        line.choice("--control-plane", RigControlPlane.Kind.class),
                        line.path("--network"),
                        line.all("--image").stream().map(Path::of).toList(),
                        javaOptions(),
                        tempDirectory());
        try (Rig rig = start(settings)) {
            if (!line.operands().isEmpty()) {
                return rig.run(line.operands());
            }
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
                    rig.directory(), String.join("\n  ", rig.addresses()), Rig.WEB_IMAGE);
            Thread.sleep(Long.MAX_VALUE);
            return 0;
        }
    }

    int controlPlanes() throws IOException, InterruptedException {
        int pods = line.number("--pods", 1, MAX_PODS);
        int rounds = line.number("--rounds", 1, 100);
        Phases idle = phases();
        Map<RigSettings, List<ControlPlaneCost>> costs = new LinkedHashMap<>();
        for (var kind : line.choices("--contenders", RigControlPlane.Kind.class)) {
            if (kind == RigControlPlane.Kind.KUBEADM) {
                throw new UsageException(
                        "--contenders: the static pods of kubeadm are not measured");
            }
            var settings =
                    new RigSettings(
                            kind, Optional.empty(), List.of(), javaOptions(), tempDirectory());
            settings.check();
            costs.put(settings, new ArrayList<>());
        }
        for (int round = 1; round <= rounds; round++) {
            for (var each : costs.entrySet()) {
                System.err.printf("round %d of %d: %s%n", round, rounds, name(each.getKey()));
                try (Rig rig = start(each.getKey())) {
                    System.err.println("measuring");
                    each.getValue().add(ControlPlaneCost.measure(rig, idle, pods));
                }
            }
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("", "idle CPU %", "idle RSS MB", "until bound s", "CPU s", "RSS MB"));
        costs.forEach((settings, all) ->
                rows.add(
                        List.of(
                                name(settings),
                                cell(all, cost -> cost.idleCpuShare() * 100),
                                cell(all, cost -> cost.idleBytes() / MEBIBYTE),
                                cell(all, ControlPlaneCost::boundSeconds),
                                cell(all, ControlPlaneCost::cpuSeconds),
                                cell(all, cost -> cost.loadedBytes() / MEBIBYTE))));
        System.out.printf("%s; %d pods%n%s", machine(), pods, TextTable.layOut(rows));
        return 0;
    }

    private static Rig start(RigSettings settings) throws IOException, InterruptedException {
        return Rig.start(settings, System.err::println);
    }

    private static String name(RigSettings settings) {
        return settings.controlPlane().name().toLowerCase(Locale.ROOT);
    }

    private static String cell(
            List<ControlPlaneCost> all, ToDoubleFunction<ControlPlaneCost> figure) {
        return TextTable.cell(Spread.of(all.stream().mapToDouble(figure).toArray()));
    }
}
