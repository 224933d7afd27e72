package io.leme.bench;

import io.leme.bench.overload.SoakRun;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench soak`: ordinary updates for a long time, which must not make the heap grow.
@Command(
        name = "soak",
        description =
                "Starts `leme up` on the loopback interface, updates large objects of"
                        + " many kinds, and measures the heap after full collections. Exits"
                        + " with 1 if a request fails or the heap still grows at the end."
                        + " Writes soak.txt and the plot soak.svg.",
        mixinStandardHelpOptions = true)
final class SoakCommand implements Callable<Integer> {
    @Option(
            names = "--heap",
            description = "heap of the server, or `default` for the launcher's (${DEFAULT-VALUE})")
    private String heap = "512m";

    @Option(
            names = "--kinds",
            description = "custom resources, with one object each (${DEFAULT-VALUE})")
    private int kinds = 48;

    @Option(names = "--updates", description = "updates of each kind (${DEFAULT-VALUE})")
    private int updates = 10_000;

    @Option(names = "--object-bytes", description = "size of an object (${DEFAULT-VALUE})")
    private int objectBytes = 20_000;

    @Option(
            names = "--duration",
            defaultValue = "3600",
            description =
                    "seconds after which the run ends, even if updates remain (${DEFAULT-VALUE})")
    private double seconds;

    @Mixin private OverloadOptions options = new OverloadOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plan =
                new SoakRun.SoakPlan(
                        kinds,
                        updates,
                        objectBytes,
                        LoadOptions.seconds(seconds),
                        options.javaOptions(heap),
                        options.directory());
        var run = new SoakRun(plan, System.err::println);
        String conditions =
                "%d kinds with objects of %d bytes; heap %s".formatted(kinds, objectBytes, heap);
        int status = options.publish("soak.txt", conditions, run.run());
        options.write("soak.svg", run.plot());
        return status;
    }
}
