package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.EtcdctlFlags;
import io.leme.common.cli.UsageException;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.rpc.SnapshotDownload;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The members that a command calls, and its credentials, from [EtcdctlFlags].
final class ClientOptions {
    private final CommandLine line;
    private final EtcdctlFlags flags;

    ClientOptions(CommandLine line, Map<String, String> environment) {
        this.line = line;
        this.flags = EtcdctlFlags.of(line, environment);
    }

    boolean namesEndpoints() {
        return endpointList().isPresent();
    }

    /// At least one. Asks for the password of a user who has none.
    List<SnapshotDownload.Member> members() {
        Optional<Path> trusted = flags.value("--cacert").map(Path::of);
        Optional<KeyFiles> own =
                flags.identity((chain, key) -> new KeyFiles(Path.of(chain), Path.of(key)));
        boolean secure = trusted.isPresent() || own.isPresent();
        List<URI> urls =
                Stream.of(endpointList().orElse(EtcdctlFlags.DEFAULT_ENDPOINT).split(","))
                        .filter(text -> !text.isBlank())
                        .map(text -> url(text.strip(), secure))
                        .toList();
        if (urls.isEmpty()) {
            throw new UsageException("--endpoints names no member");
        }
        Optional<Login> account =
                flags.account(password(), ClientOptions::askForPassword)
                        .map(each -> new Login(each.user(), each.password()));
        return urls.stream()
                .map(url -> new SnapshotDownload.Member(url, trusted, own, account))
                .toList();
    }

    /// Asks on standard input, unless `--yes` is given.
    ///
    /// @param declined printed for any answer but yes
    /// @param verb what `--yes` does without asking
    boolean isConfirmed(String question, String declined, String verb) throws IOException {
        if (line.isOn("--yes")) {
            return true;
        }
        System.out.print(question + "? [y/N] ");
        System.out.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        if (answer != null && answer.strip().matches("(?i)y|yes")) {
            return true;
        }
        System.out.println(
                answer == null
                        ? "\n" + declined + "; --yes " + verb + " without asking"
                        : declined);
        return false;
    }

    private Optional<String> endpointList() {
        return line.isGiven("--endpoints")
                ? Optional.of(String.join(",", line.all("--endpoints")))
                : flags.value("--endpoints");
    }

    private static URI url(String text, boolean secure) {
        return SocketUrl.endpoint(text, secure)
                .orElseThrow(() ->
                        new UsageException("--endpoints: not [http[s]://]HOST:PORT: " + text));
    }

    /// A password in the flag `--user` overrides the variable.
    private Optional<String> password() {
        return line.isGiven("--user") && line.text("--user").contains(":")
                ? line.optional("--password")
                : flags.value("--password");
    }

    /// Reads no more than one line, because the answer to another question may follow.
    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static Optional<String> askForPassword() {
        Console console = System.console();
        Optional<String> typed =
                console != null && console.isTerminal()
                        ? EtcdctlFlags.askOn(console)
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
}
