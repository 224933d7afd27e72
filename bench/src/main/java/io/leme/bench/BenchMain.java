package io.leme.bench;

import io.leme.bench.ceiling.CeilingMain;
import io.leme.bench.command.BenchCommands;
import io.leme.bench.compare.CompareCommand;
import io.leme.bench.cost.CostCommand;
import io.leme.bench.gateway.GatewayCommand;
import io.leme.bench.history.HistoryRun;
import io.leme.bench.keys.KeyOperationsRun;
import io.leme.bench.overload.OverloadRun;
import io.leme.bench.overload.SoakRun;
import io.leme.bench.rig.RigCommands;
import io.leme.bench.scale.ScaleRun;
import io.leme.bench.workloads.DeploymentRun;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.lifecycle.Waiting;
import io.leme.testbed.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.Main;

/// Entry point of `leme bench`.
public final class BenchMain {
    /// Stopping takes a few seconds; on a busy machine a minute and more.
    private static final int MAX_SECONDS_TO_STOP = 300;

    private BenchMain() {}

    public static void main(String[] arguments) {
        var ended = new CountDownLatch(1);
        interruptWhenStopped(Thread.currentThread(), ended);
        int status = 1;
        try {
            status = CommandLine.run(BenchCommands.BENCH, List.of(arguments), BenchMain::run);
        } catch (InterruptedException _) {
            System.err.println("leme bench: stopped");
        } catch (Exception failure) {
            System.err.println(
                    Printable.message(
                            "leme bench: "
                                    + Objects.requireNonNullElse(failure.getMessage(), failure)));
        } finally {
            ended.countDown();
        }
        System.exit(status);
    }

    static int run(CommandLine line) throws Exception {
        return switch (line.command().name()) {
            case "bench put" -> new LoadCommands(line).put();
            case "bench range" -> new LoadCommands(line).range();
            case "bench watch" -> new LoadCommands(line).watch();
            case "bench train" -> StoreTraining.of(new LoadCommands(line)).run();
            case "bench compare" -> new CompareCommand(line).run();
            case "bench keys" -> new KeyOperationsRun(line).run();
            case "bench cost" -> new CostCommand(line).run();
            case "bench manual" -> new ManualCommand(line).run();
            case "bench growth" -> new GrowthCommand(line).run();
            case "bench archive" -> new ArchiveCommand(line).run();
            case "bench follow" -> new FollowCommand(line).run();
            case "bench gateway" -> new GatewayCommand(line).run();
            case "bench train-gateway" -> new GatewayCommand(line).train();
            case "bench cluster" -> new ScaleRun(line).run();
            case "bench overload" -> new OverloadRun(line).run();
            case "bench soak" -> new SoakRun(line).run();
            case "bench workloads" -> new DeploymentRun(line).run();
            case "bench history" -> new HistoryRun(line).run();
            case "bench rig" -> new RigCommands(line).rig();
            case "bench control-plane" -> new RigCommands(line).controlPlanes();
            case "bench verify" -> new VerifyCommands(line).store();
            case "bench verify gateway" -> new VerifyCommands(line).gateway();

            case "bench verify matrix" -> new VerifyCommands(line).matrix();
            case "bench verify calm" -> new VerifyCommands(line).calm();
            case "bench certificates" -> {
                var _ = LocalCluster.createCertificates(Path.of(line.operands().getFirst()));
                yield 0;
            }
            case "bench stages" -> new StagesCommand(line).run();
            case "bench jmh" -> {
                Main.main(withAllocationRates(line.operands()).toArray(String[]::new));
                yield 0;
            }
            case "bench ceiling" -> CeilingMain.run(line);
            default -> throw new IllegalStateException(line.name("leme") + " is not implemented");
        };
    }

    /// Adds JMH's allocation profiler unless the arguments name another profiler.
    static List<String> withAllocationRates(List<String> arguments) {
        return arguments.contains("-prof")
                ? arguments
                : Stream.concat(arguments.stream(), Stream.of("-prof", "gc")).toList();
    }

    /// Interrupts the command on a signal, so that it stops the servers it has started and deletes
    /// their data.
    private static void interruptWhenStopped(Thread command, CountDownLatch ended) {
        Runnable stop =
                () -> {
                    command.interrupt();
                    Waiting.unlessInterrupted(
                            () -> ended.await(MAX_SECONDS_TO_STOP, TimeUnit.SECONDS));
                };
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(stop));
    }
}
