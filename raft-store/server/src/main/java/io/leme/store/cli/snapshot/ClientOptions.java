package io.leme.store.cli.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.rpc.SnapshotDownload;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The members that a command calls, and its credentials, as etcdctl takes them. Each option
/// overrides its variable `ETCDCTL_NAME`.
final class ClientOptions {
    private final CommandLine line;
    private final Map<String, String> environment;

    ClientOptions(CommandLine line, Map<String, String> environment) {
        this.line = line;
        this.environment = environment;
    }

    boolean namesEndpoints() {
        return endpointList().isPresent();
    }

    /// At least one. Asks for the password of a user who has none.
    List<SnapshotDownload.Member> members() throws IOException {
        Optional<Path> trusted = value("--cacert").map(Path::of);
        Optional<Path> chain = value("--cert").map(Path::of);
        Optional<Path> secret = value("--key").map(Path::of);
        if (chain.isPresent() != secret.isPresent()) {
            throw new InvalidSettingsException("--cert and --key need each other");
        }
        boolean secure = trusted.isPresent() || chain.isPresent();
        List<URI> urls =
                Stream.of(endpointList().orElse("127.0.0.1:2379").split(","))
                        .filter(text -> !text.isBlank())
                        .map(text -> url(text.strip(), secure))
                        .toList();
        if (urls.isEmpty()) {
            throw new InvalidSettingsException("--endpoints names no member");
        }
        Optional<Login> account = account();
        Optional<KeyFiles> own = KeyFiles.of(chain, secret);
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
                : value("--endpoints");
    }

    private static URI url(String text, boolean secure) {
        return SocketUrl.endpoint(text, secure)
                .orElseThrow(() ->
                        new InvalidSettingsException(
                                "--endpoints: not [http[s]://]HOST:PORT: " + text));
    }

    /// With `--password`, a colon belongs to the name, as in etcdctl.
    private Optional<Login> account() throws IOException {
        String name = value("--user").orElse("");
        if (name.isEmpty()) {
            return Optional.empty();
        }
        int colon = name.indexOf(':');
        // A password in the option --user overrides the variable too.
        Optional<String> given =
                line.isGiven("--user") && colon >= 0
                        ? line.optional("--password")
                        : value("--password");
        if (given.isPresent()) {
            return Optional.of(new Login(name, given.get()));
        }
        return Optional.of(
                colon < 0
                        ? new Login(name, askForPassword())
                        : new Login(name.substring(0, colon), name.substring(colon + 1)));
    }

    /// Reads no more than one line, because the answer to another question may follow.
    private static String askForPassword() throws IOException {
        Optional<Console> terminal =
                Optional.ofNullable(System.console()).filter(Console::isTerminal);
        String typed;
        if (terminal.isPresent()) {
            typed =
                    terminal.map(console -> console.readPassword("Password: "))
                            .map(String::new)
                            .orElse("");
        } else {
            System.err.println("Password, from standard input:");
            var line = new ByteArrayOutputStream();
            for (int next = System.in.read(); next >= 0 && next != '\n'; next = System.in.read()) {
                line.write(next);
            }
            typed = line.toString(UTF_8).replace("\r", "");
        }
        if (typed.isEmpty()) {
            throw new InvalidSettingsException(
                    "--user has no password; give it with --password or ETCDCTL_PASSWORD");
        }
        return typed;
    }

    private Optional<String> value(String flag) {
        return line.orVariable(flag, "ETCDCTL_", environment);
    }
}
