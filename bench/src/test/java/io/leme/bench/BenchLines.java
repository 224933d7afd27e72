package io.leme.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Command lines of `leme bench` for tests.
public final class BenchLines {
    private BenchLines() {}

    /// A line whose servers start quickly, and whose files are below a directory.
    public static CommandLine of(String words, Path directory, String... javaOptions) {
        List<String> all = new ArrayList<>(List.of(words.split("\\s+")));
        var options = Stream.concat(ShortLivedJvm.options().stream(), Stream.of(javaOptions));
        all.add("--java-opts=" + options.collect(Collectors.joining(" ")));
        all.add("--temp-dir=" + directory.resolve("servers"));
        CommandLine line = CommandLine.parse(BenchCommands.BENCH, all).check();
        if (line.declares("--output-dir")) {
            line.assume("--output-dir", List.of(directory.toString()));
        }
        return line;
    }

    /// What a command prints, which must succeed.
    public static String output(Callable<Integer> command) throws Exception {
        return output(0, command);
    }

    public static String output(int status, Callable<Integer> command) throws Exception {
        PrintStream standard = System.out;
        var text = new ByteArrayOutputStream();
        System.setOut(new PrintStream(text, true, UTF_8));
        try {
            assertThat(command.call()).as("exit status after %s", text).isEqualTo(status);
        } finally {
            System.setOut(standard);
        }
        return text.toString(UTF_8);
    }
}
