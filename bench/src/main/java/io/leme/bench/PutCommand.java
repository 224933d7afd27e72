package io.leme.bench;

import io.leme.bench.load.Connections;
import io.leme.bench.load.Loads;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Runs `leme bench put`: puts of random keys.
@Command(
        name = "put",
        description = "Puts random keys out of a key space.",
        mixinStandardHelpOptions = true,
        showDefaultValues = false)
final class PutCommand implements Callable<Integer> {
    @Mixin private LoadOptions options = new LoadOptions();

    @Override
    public Integer call() throws InterruptedException {
        try (Connections connections = options.connect()) {
            return options.measure("puts", Loads.put(connections, options.keyGenerator()));
        }
    }
}
