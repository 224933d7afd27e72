package io.leme.bench;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Entry point of `leme bench`: parses the command line and runs a subcommand.
@Command(
        name = "leme bench",
        description = "Measures an etcd v3 endpoint, or Leme beside etcd, also under faults.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PutCommand.class,
            RangeCommand.class,
            WatchCommand.class,
            CompareCommand.class,
            CostCommand.class,
            GatewayCommand.class,
            ClusterCommand.class,
            OverloadCommand.class,
            SoakCommand.class,
            VerifyCommand.class,
            WorkloadsCommand.class,
            HistoryCommand.class,
            ArchiveCommand.class,
            CertificatesCommand.class,
            TrainCommand.class,
            TrainGatewayCommand.class,
            MicroCommand.class
        })
public final class BenchMain implements Runnable {
    /// Stopping takes a few seconds; on a busy machine a minute and more.
    private static final int MAX_SECONDS_TO_STOP = 300;

    @Spec private CommandSpec spec = CommandSpec.create();

    private BenchMain() {}

    public static void main(String[] arguments) {
        CommandLine line = new CommandLine(new BenchMain());
        line.setExecutionExceptionHandler((failure, command, parsed) -> {
            boolean stopped = failure instanceof InterruptedException;
            command.getErr().println("leme bench: " + (stopped ? "stopped" : failure.getMessage()));
            return 1;
        });
        var ended = new CountDownLatch(1);
        interruptWhenStopped(Thread.currentThread(), ended);
        int status;
        try {
            status = line.execute(arguments);
        } finally {
            ended.countDown();
        }
        System.exit(status);
    }

    /// Interrupts the command on a signal, so that it stops the servers it has started and deletes
    /// their data.
    private static void interruptWhenStopped(Thread command, CountDownLatch ended) {
        Runnable stop =
                () -> {
                    command.interrupt();
                    try {
                        var _ = ended.await(MAX_SECONDS_TO_STOP, TimeUnit.SECONDS);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                };
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(stop));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "A subcommand is required.");
    }
}
