package io.leme.bench.ceiling;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/// Entry point of `leme bench ceiling`, which the launcher starts with the JVM options of a store.
public final class CeilingMain {
    private static final String FLAG = "--listen-client-urls";

    private CeilingMain() {}

    public static void main(String[] arguments) throws Exception {
        List<String> words = Stream.concat(Stream.of("ceiling"), Stream.of(arguments)).toList();
        System.exit(CommandLine.run(BenchCommands.BENCH, words, CeilingMain::run));
    }

    /// Serves until the process is stopped.
    public static int run(CommandLine line) throws IOException, InterruptedException {
        if (!line.isGiven(FLAG)) {
            line.problem(FLAG + " is required");
        }
        try (var server = CeilingServer.start(URI.create(line.text(FLAG)).getPort())) {
            server.awaitEnd();
        }
        return 0;
    }
}
