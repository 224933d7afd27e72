package io.leme.bench;

import io.leme.bench.load.Connections;
import io.leme.bench.load.Loads;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench range`: reads of single keys or ranges.
@Command(
        name = "range",
        description = "Reads keys that `leme bench put` with the same options has written.",
        mixinStandardHelpOptions = true)
final class RangeCommand implements Callable<Integer> {
    @Mixin private LoadOptions options = new LoadOptions();

    @Option(
            names = "--serializable",
            description = "serializable reads: local state of the member, without a quorum")
    private boolean serializable;

    @Option(names = "--range-keys", description = "keys per read (${DEFAULT-VALUE})")
    private int rangeKeys = 1;

    @Override
    public Integer call() throws InterruptedException {
        try (Connections connections = options.connect()) {
            return options.measure(
                    "ranges",
                    Loads.range(connections, options.keyGenerator(), rangeKeys, serializable));
        }
    }
}
