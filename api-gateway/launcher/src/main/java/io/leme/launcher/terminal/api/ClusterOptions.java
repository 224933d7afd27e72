package io.leme.launcher.terminal.api;

import io.leme.client.LemeClient;
import io.leme.common.cli.CommandLine;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.terminal.text.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// kubectl's flags that select the server and the user.
public record ClusterOptions(CommandLine line) {
    private static final String OF_UP = "leme-data/kubeconfig";

    /// @throws TerminalFailure if there is no usable kubeconfig
    public ClusterConnection connect(Terminal terminal) {
        return read(
                terminal,
                config -> {
                    Map<String, List<String>> headers = impersonation(config);
                    headers.put("User-Agent", List.of(userAgent(line)));
                    return new ClusterConnection(config, headers, terminal);
                });
    }

    /// Connects to the keys of the namespace that `--namespace` or the context names. Without one,
    /// the gateway takes that of the credentials.
    ///
    /// @throws TerminalFailure if there is no usable kubeconfig
    public LemeClient connectToKeys(Terminal terminal, Duration requestTimeout) {
        return read(
                terminal,
                config -> {
                    Map<String, List<String>> headers = impersonation(config);
                    line.optional("--namespace")
                            .or(() ->
                                    Optional.of(config.namespace()).filter(name -> !name.isEmpty()))
                            .ifPresent(name ->
                                    headers.put(GatewayKeys.NAMESPACE_HEADER, List.of(name)));
                    return GatewayKeys.connect(
                            LemeClient.builder()
                                    .requestTimeout(requestTimeout)
                                    .userAgent(userAgent(line)),
                            config,
                            headers,
                            terminal);
                });
    }

    /// Names the client in the history and in `managedFields`.
    public static String userAgent(CommandLine line) {
        return "leme-" + line.command().name().replace("kv ", "");
    }

    /// Whether the kubeconfig is usable, and calls its cluster as `leme up` does.
    public boolean namesLeme(Terminal terminal) {
        try {
            return read(terminal, ClientKubeconfig::clusterName).equals("leme");
        } catch (TerminalFailure _) {
            return false;
        }
    }

    private <T> T read(Terminal terminal, Function<ClientKubeconfig, T> reader) {
        try {
            return reader.apply(ClientKubeconfig.read(files(terminal), line.text("--context")));
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
    }

    private Map<String, List<String>> impersonation(ClientKubeconfig config) {
        Map<String, List<String>> headers = new LinkedHashMap<>(config.impersonation());
        line.optional("--as").ifPresent(user -> headers.put("Impersonate-User", List.of(user)));
        if (line.isGiven("--as-group")) {
            headers.put("Impersonate-Group", line.all("--as-group"));
        }
        if (!headers.isEmpty() && !headers.containsKey("Impersonate-User")) {
            line.need("--as", "--as-group");
            throw new TerminalFailure("a kubeconfig's as-groups need its as");
        }
        return headers;
    }

    /// Whether a flag, a variable or a default file supplies a kubeconfig.
    public boolean hasKubeconfig(Terminal terminal) {
        return line.isGiven("--kubeconfig")
                || namedDirectory(terminal).isPresent()
                || !terminal.environment().getOrDefault("KUBECONFIG", "").isEmpty()
                || defaultFile(terminal).isPresent();
    }

    /// The directory of `--data-dir`.
    public Optional<UpDataDirectory> namedDirectory(Terminal terminal) {
        return line.given().contains("--data-dir")
                ? Optional.of(
                        new UpDataDirectory(
                                terminal.directory().resolve(line.text("--data-dir")).normalize()))
                : Optional.empty();
    }

    /// The data directory whose own kubeconfig is selected, even if it has not been written yet.
    /// Empty if the command is to act as another user.
    public Optional<UpDataDirectory> dataDirectory(Terminal terminal) {
        if (Stream.of("--context", "--as", "--as-group").anyMatch(line::isGiven)) {
            return Optional.empty();
        }
        List<Path> files =
                hasKubeconfig(terminal)
                        ? files(terminal)
                        : List.of(terminal.directory().resolve(OF_UP));
        return Optional.ofNullable(files.getFirst().getParent())
                .map(UpDataDirectory::new)
                .filter(data -> files.equals(List.of(data.kubeconfig())));
    }

    private List<Path> files(Terminal terminal) {
        Path directory = terminal.directory();
        Optional<UpDataDirectory> named = namedDirectory(terminal);
        if (named.isPresent()) {
            line.exclude("--data-dir", "--kubeconfig");
            return List.of(named.get().kubeconfig());
        }
        if (line.isGiven("--kubeconfig")) {
            return List.of(directory.resolve(line.text("--kubeconfig")));
        }
        String listed = terminal.environment().getOrDefault("KUBECONFIG", "");
        if (!listed.isEmpty()) {
            List<Path> files =
                    Stream.of(listed.split(File.pathSeparator))
                            .filter(each -> !each.isEmpty())
                            .map(directory::resolve)
                            .filter(Files::exists)
                            .toList();
            if (files.isEmpty()) {
                throw new TerminalFailure("no file of KUBECONFIG exists: " + listed);
            }
            return files;
        }
        return defaultFile(terminal)
                .map(List::of)
                .orElseThrow(() ->
                        new TerminalFailure(
                                "there is neither ~/.kube/config nor ./leme-data/kubeconfig",
                                "Name a file with --kubeconfig or KUBECONFIG, or start"
                                        + " a cluster with 'leme up'."));
    }

    /// The kubeconfig that is used without a flag or a variable.
    public static Optional<Path> defaultFile(Terminal terminal) {
        String home = terminal.environment().getOrDefault("HOME", System.getProperty("user.home"));
        return Stream.of(Path.of(home, ".kube", "config"), terminal.directory().resolve(OF_UP))
                .filter(Files::exists)
                .findFirst();
    }
}
