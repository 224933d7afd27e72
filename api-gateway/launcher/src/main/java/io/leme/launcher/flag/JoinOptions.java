package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the flags of `leme up --join`.
public record JoinOptions(CommandLine line) {
    static final String OWN_NAMES = "--own-tls-san";
    private static final String NAMES = "--tls-san";
    private static final int GATEWAY_PORT = 6443;

    /// Where the new member listens, and where the others reach it.
    public record Place(String bindAddress, String address, int peerPort) {}

    /// The gateway that takes the request; empty without `--join`.
    public Optional<URI> gateway() {
        line.need("--join", "--token", "--token-file");
        if (!line.isGiven("--join")) {
            return Optional.empty();
        }
        line.exclude("--token", "--token-file");
        line.exclude(
                "--join",
                "--members",
                "--in-memory",
                "--nodes",
                "--simulation-api",
                "--from",
                "--follow");
        line.check();
        String text = line.text("--join");
        Optional<URI> url =
                FlagChecks.webUrl(text.contains("://") ? text : "https://" + text)
                        .filter(each ->
                                each.getScheme().equals("https")
                                        && each.getPort() <= FlagChecks.MAX_PORT);
        if (url.isEmpty()) {
            throw new UsageException("--join: " + text + " is not of the form https://HOST:PORT");
        }
        int port = url.get().getPort() < 0 ? GATEWAY_PORT : url.get().getPort();
        return Optional.of(URI.create("https://" + url.get().getHost() + ":" + port));
    }

    public Optional<Path> tokenFile() {
        return line.path("--token-file").map(file -> file.toAbsolutePath().normalize());
    }

    /// Empty if there is none, or its file has been deleted.
    public Optional<String> token() throws IOException {
        if (line.text("--token-file").equals("-")) {
            return typedToken().map(String::strip);
        }
        Optional<Path> file = tokenFile().filter(Files::exists);
        if (file.isEmpty()) {
            return line.optional("--token");
        }
        var _ = FlagChecks.file(line, "--token-file");
        // A token is ASCII. This drops comments, spaces, byte order marks and the zeros of UTF-16.
        return Optional.of(
                Files.readString(file.get(), StandardCharsets.ISO_8859_1)
                        .replaceAll("#[^\\r\\n]*|[^!-~]", ""));
    }

    /// One line of standard input, which a terminal does not show.
    private static Optional<String> typedToken() throws IOException {
        Optional<Console> terminal =
                Optional.ofNullable(System.console()).filter(Console::isTerminal);
        if (terminal.isPresent()) {
            return terminal.map(each -> each.readPassword("Token: ")).map(String::new);
        }
        var input = new InputStreamReader(System.in, StandardCharsets.ISO_8859_1);
        return Optional.ofNullable(new BufferedReader(input).readLine());
    }

    public Optional<String> name() {
        return MachineSettings.name(line);
    }

    /// @param routed this machine's address on the route to the cluster
    public Place place(String routed) {
        line.exclude("--join", "--force-new-cluster");
        line.assume(
                "--bind-address",
                List.of(line.isGiven("--advertise-address") ? "0.0.0.0" : routed));
        String bound = line.text("--bind-address");
        if (Set.of("0.0.0.0", "::").contains(bound)) {
            line.assume("--advertise-address", List.of(routed));
        }
        int peerPort = FlagChecks.port(line, "--peer-port");
        if (peerPort == 0) {
            line.problem("--join needs a fixed --peer-port");
        }
        return new Place(bound, MachineSettings.address(line).orElse(routed), peerPort);
    }

    /// Lets the `--tls-san` of a machine that has joined add to the cluster's, not replace it.
    ///
    /// @param configured the names of the flags in the file of `--config`, which are changed too
    public void keepNamesApart(Set<String> configured) {
        if (!line.isGiven(NAMES)) {
            return;
        }
        List<String> names = new ArrayList<>(line.all(OWN_NAMES));
        names.addAll(line.all(NAMES));
        line.forget(NAMES);
        line.forget(OWN_NAMES);
        line.assume(OWN_NAMES, names);
        if (configured.remove(NAMES)) {
            configured.add(OWN_NAMES);
        }
    }

    /// The flags to remember, once the cluster has confirmed the name.
    public SavedFlags saved(String name, SavedFlags inherited) {
        line.assume("--name", List.of(name));
        return new SavedFlags(SavedFlags.of(line).own(), inherited.shared(), inherited.files());
    }
}
