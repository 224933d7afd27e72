package io.leme.common.cli;

/// The declarations of `leme bench`.
public final class BenchCommands {
    public static final CommandSpec BENCH =
            new CommandSpec(
                    "bench",
                    "Run benchmarks and fault-injection tests",
                    """
                    $ leme bench
                    """);

    private BenchCommands() {}
}
