package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.cli.OfflineCommandRunner;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;

/// A command of `leme snapshot` that has run in this process.
///
/// @param output what it printed, errors too
public record CommandRun(int exitCode, String output) {
    public static CommandRun restore(String... words) {
        return of(new RestoreCommand(), InputStream.nullInputStream(), words);
    }

    public static CommandRun verify(String... words) {
        return of(new VerifyBackupCommand(), InputStream.nullInputStream(), words);
    }

    static CommandRun of(Object command, InputStream input, String... words) {
        InputStream in = System.in;
        PrintStream out = System.out;
        PrintStream err = System.err;
        var printed = new ByteArrayOutputStream();
        try (var both = new PrintStream(printed, true, UTF_8)) {
            System.setIn(input);
            System.setOut(both);
            System.setErr(both);
            int exitCode = OfflineCommandRunner.run(command, words);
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
