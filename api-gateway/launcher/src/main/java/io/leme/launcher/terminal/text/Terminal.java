package io.leme.launcher.terminal.text;

import io.leme.common.cli.Printable;
import java.io.BufferedReader;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/// The streams, environment, working directory and clock of a command.
///
/// @param keyboard empty unless both input and output are a terminal
/// @param directory the working directory
/// @param clock has the local zone
public record Terminal(
        InputStream in,
        Output out,
        Output err,
        Optional<BufferedReader> keyboard,
        Map<String, String> environment,
        Path directory,
        Clock clock) {

    /// That of this process. It has no colours with `NO_COLOR` or `TERM=dumb`.
    public static Terminal ofProcess() {
        Map<String, String> environment = System.getenv();
        Optional<Console> console =
                Optional.ofNullable(System.console()).filter(Console::isTerminal);
        boolean coloured =
                console.isPresent()
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !environment.getOrDefault("TERM", "").equals("dumb");
        return new Terminal(
                System.in,
                new Output(new FileOutputStream(FileDescriptor.out), coloured),
                new Output(new FileOutputStream(FileDescriptor.err), false),
                console.map(each -> new BufferedReader(each.reader())),
                environment,
                Path.of("").toAbsolutePath(),
                Clock.system(ZoneId.systemDefault()));
    }

    /// Writes a line that is no part of the result to the error stream, after the output so far.
    public void note(String text) {
        out.flush();
        err.line(Printable.of(text));
        err.flush();
    }

    public long nanoTime() {
        return System.nanoTime();
    }
}
