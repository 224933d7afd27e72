package io.leme.common.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// etcdctl's flags that select a store and the credentials for it.
///
/// @param values finds the value of a flag
/// @param directory at which relative names of files begin
public record EtcdctlFlags(Function<String, Optional<String>> values, Path directory) {
    public static final List<String> NAMES =
            List.of("--endpoints", "--cacert", "--cert", "--key", "--user", "--password");

    /// Where `leme store` listens by default, and etcdctl looks.
    private static final String DEFAULT_ENDPOINT = "127.0.0.1:2379";

    /// Each flag overrides its variable `ETCDCTL_NAME`. Its last value counts, unless it is empty.
    public static EtcdctlFlags of(
            CommandLine line, Map<String, String> environment, Path directory) {
        return new EtcdctlFlags(flag -> line.orVariable(flag, "ETCDCTL_", environment), directory);
    }

    /// As [#of], for `leme snapshot` and `leme promote`. All values of `--endpoints` count, even an
    /// empty one, and a password in the flag `--user` overrides the variable.
    public static EtcdctlFlags ofStoreCommand(CommandLine line, Map<String, String> environment) {
        EtcdctlFlags usual = of(line, environment, Path.of(""));
        return new EtcdctlFlags(
                flag -> {
                    if (flag.equals("--endpoints") && line.isGiven(flag)) {
                        return Optional.of(String.join(",", line.all(flag)));
                    }
                    return flag.equals("--password") && line.text("--user").contains(":")
                            ? line.optional(flag)
                            : usual.values.apply(flag);
                },
                usual.directory);
    }

    /// Whether a flag or a variable takes the place of the default endpoint.
    public boolean namesEndpoints() {
        return values.apply("--endpoints").isPresent();
    }

    /// The texts between the commas, also blank ones.
    public List<String> endpoints() {
        return List.of(values.apply("--endpoints").orElse(DEFAULT_ENDPOINT).split(",", -1));
    }

    public Optional<Path> authority() {
        return file("--cacert");
    }

    public Optional<Path> certificate() {
        return file("--cert");
    }

    /// Combines the files of `--cert` and `--key`.
    public <T> Optional<T> identity(BiFunction<Path, Path, T> files) {
        Optional<Path> key = file("--key");
        if (certificate().isPresent() != key.isPresent()) {
            throw new UsageException("--cert and --key need each other");
        }
        return certificate().map(chain -> files.apply(chain, key.orElseThrow()));
    }

    /// The name in `--user`. With a separate password, a colon belongs to it, as in etcdctl.
    public Optional<String> user() {
        boolean isWhole = values.apply("--password").isPresent();
        return values.apply("--user").map(text -> isWhole ? text : text.split(":", 2)[0]);
    }

    /// The password of the [#user].
    ///
    /// @param ask is asked if no flag or variable has it
    public String password(Supplier<Optional<String>> ask) {
        Optional<String> afterName =
                values.apply("--user")
                        .filter(text -> text.contains(":"))
                        .map(text -> text.split(":", 2)[1]);
        String missing = "--user has no password; give it with --password or ETCDCTL_PASSWORD";
        return values.apply("--password")
                .or(() -> afterName)
                .or(ask)
                .orElseThrow(() -> new UsageException(missing));
    }

    /// Asks for a password without showing it.
    public static Optional<String> askOn(Console console) {
        return Optional.ofNullable(console.readPassword("Password: ")).map(String::new);
    }

    /// Asks on the terminal, or else on standard input, and takes no empty password. Reads no more
    /// than one line, because the answer to another question may follow.
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    public static Optional<String> askOnAnyInput() {
        Console console = System.console();
        Optional<String> typed =
                console != null && console.isTerminal()
                        ? askOn(console)
                        : Optional.of(readPasswordLine());
        return typed.filter(text -> !text.isEmpty());
    }

    private static String readPasswordLine() {
        System.err.println("Password, from standard input:");
        var line = new ByteArrayOutputStream();
        try {
            for (int next = System.in.read(); next >= 0 && next != '\n'; next = System.in.read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the password", e);
        }
        return line.toString(UTF_8).replace("\r", "");
    }

    private Optional<Path> file(String flag) {
        return values.apply(flag).map(directory::resolve);
    }
}
