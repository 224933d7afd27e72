package io.leme.launcher.terminal.api;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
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
                throw new TerminalFailure(
                        "--as-group needs --as, and a kubeconfig's as-groups need its as");
            }
            // Names the client in the history and in `managedFields`.
            headers.put("User-Agent", List.of("leme-" + line.command().name()));
            return new ClusterConnection(config, headers, terminal);
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
    }

    private List<Path> files(Terminal terminal) {
        Path directory = terminal.directory();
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
        return Stream.of(
                        Path.of(home, ".kube", "config"),
                        terminal.directory().resolve("leme-data/kubeconfig"))
                .filter(Files::exists)
                .findFirst();
    }
}
