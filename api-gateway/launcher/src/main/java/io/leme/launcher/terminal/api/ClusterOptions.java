package io.leme.launcher.terminal.api;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.terminal.text.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// kubectl's flags that select the server and the user.
public record ClusterOptions(CommandLine line) {
    private static final String OF_UP = "leme-data/kubeconfig";

    /// @throws TerminalFailure if there is no usable kubeconfig
    public ClusterConnection connect(Terminal terminal) {
        try {
            var config = ClientKubeconfig.read(files(terminal), line.text("--context"));
            Map<String, List<String>> headers = new LinkedHashMap<>(config.impersonation());
            line.optional("--as").ifPresent(user -> headers.put("Impersonate-User", List.of(user)));
            if (line.isGiven("--as-group")) {
                headers.put("Impersonate-Group", line.all("--as-group"));
            }
            if (!headers.isEmpty() && !headers.containsKey("Impersonate-User")) {
                line.need("--as", "--as-group");
                throw new TerminalFailure("a kubeconfig's as-groups need its as");
            }
            // Names the client in the history and in `managedFields`.
            headers.put("User-Agent", List.of("leme-" + line.command().name()));
            return new ClusterConnection(config, headers, terminal);
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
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
