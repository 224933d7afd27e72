package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.StoreCommands;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.stream.Stream;

/// A command of `leme snapshot` that has run in this process.
///
/// @param output what it printed, errors too
public record CommandRun(int exitCode, String output) {
    public static CommandRun restore(String... words) {
        return of("restore", InputStream.nullInputStream(), words);
    }

    public static CommandRun verify(String... words) {
        return of("verify", InputStream.nullInputStream(), words);
    }

    static CommandRun of(String command, InputStream input, String... words) {
        InputStream in = System.in;
        PrintStream out = System.out;
        PrintStream err = System.err;
        var printed = new ByteArrayOutputStream();
        try (var both = new PrintStream(printed, true, UTF_8)) {
            System.setIn(input);
            System.setOut(both);
            System.setErr(both);
            int exitCode =
                    SnapshotCommands.run(
                            StoreCommands.SNAPSHOT,
                            Stream.concat(Stream.of(command), Stream.of(words)).toList());
            return new CommandRun(exitCode, printed.toString(UTF_8));
        } finally {
            System.setIn(in);
            System.setOut(out);
            System.setErr(err);
        }
    }

    /// The output of a command that must have ended with this code.
    public String outputWith(int expected) {
        assertThat(exitCode).as(output).isEqualTo(expected);
        return output;
    }
}
