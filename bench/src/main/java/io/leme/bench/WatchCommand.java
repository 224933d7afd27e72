package io.leme.bench;

import io.leme.bench.load.Connections;
import io.leme.bench.load.watch.WatchLoad;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench watch`: many watchers of one prefix, and puts under it.
@Command(
        name = "watch",
        description = "Watches one prefix many times while keys under it are put.",
        mixinStandardHelpOptions = true)
final class WatchCommand implements Callable<Integer> {
    @Mixin private LoadOptions options = new LoadOptions();

    @Option(
            names = "--watchers",
            description = "watchers, spread over the connections (${DEFAULT-VALUE})")
    private int watchers = 100;

    @Override
    public Integer call() throws InterruptedException {
        try (Connections connections = options.connect()) {
            var load = new WatchLoad(connections, options.keyGenerator(), watchers);
            return MeasurementText.print(
                    "events", load.run(options.pace(), options.phases(), () -> {}, () -> {}));
        }
    }
}
