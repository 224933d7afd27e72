package io.leme.launcher.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs commands in this process, with a home and a working directory of their own.
public final class TestTerminal {
    private final Path folder;
    private Clock clock = Clock.systemUTC();
    private final Map<String, String> environment = new HashMap<>();
    private Optional<BufferedReader> keyboard = Optional.empty();
    private byte[] input = {};

    /// What a command printed.
    public record Printed(int code, String out, String err) {}

    public TestTerminal(Path folder) {
        this.folder = folder;
        environment.put("HOME", folder.toString());
    }

    public TestTerminal with(String variable, Object value) {
        environment.put(variable, value.toString());
        return this;
    }

    TestTerminal reading(byte[] bytes) {
        input = bytes;
        return this;
    }

    TestTerminal withClockError(Duration error) {
        clock = Clock.offset(Clock.systemUTC(), error);
        return this;
    }

    /// Makes this a terminal with colours, whose user gives each answer when it is asked for.
    TestTerminal answering(Supplier<String> user) {
        keyboard =
                Optional.of(
                        new BufferedReader(Reader.nullReader()) {
                            @Override
                            public String readLine() {
                                return user.get();
                            }
                        });
        return this;
    }

    /// @param line words that are separated by blanks
    public Printed run(String line) {
        var out = new ByteArrayOutputStream();
        Printed printed = run(line, out);
        return new Printed(printed.code(), out.toString(StandardCharsets.UTF_8), printed.err());
    }

    Printed run(String line, OutputStream out) {
        var err = new ByteArrayOutputStream();
        var terminal =
                new Terminal(
                        new ByteArrayInputStream(input),
                        new Output(out, keyboard.isPresent()),
                        new Output(err, false),
                        keyboard,
                        environment,
                        folder,
                        clock);
        int code = TerminalCommands.run("leme", List.of(line.split(" ")), terminal);
        return new Printed(code, "", err.toString(StandardCharsets.UTF_8));
    }

    /// Runs a command that does not end by itself, while `test` looks at its output so far.
    ///
    /// @return its errors
    String follow(String line, Consumer<Supplier<String>> test) {
        var out = new ByteArrayOutputStream();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            var printed = CompletableFuture.supplyAsync(() -> run(line, out), thread);
            try {
                test.accept(() -> out.toString(StandardCharsets.UTF_8));
            } finally {
                thread.shutdownNow();
            }
            return printed.join().err();
        }
    }

    /// The output of a command that has to succeed.
    public String output(String line) {
        Printed printed = run(line);
        assertThat(printed.code()).as("leme %s: %s", line, printed).isZero();
        return printed.out();
    }

    /// The errors of a command that has to fail.
    public String failure(String line) {
        Printed printed = run(line);
        assertThat(printed.code()).as("leme %s: %s", line, printed).isNotZero();
        return printed.err();
    }
}
