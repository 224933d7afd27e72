package io.leme.launcher.terminal.api;

import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.launcher.terminal.text.Terminal;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of kubectl that say which server is asked, and as whom.
public final class ClusterOptions {
    /// The help lists a command's own options first.
    private static final int LAST = 100;

    @Option(
            names = "--kubeconfig",
            order = LAST,
            paramLabel = "FILE",
            description = "Default: $KUBECONFIG, ~/.kube/config, or leme-data/kubeconfig.")
    private @Nullable Path kubeconfig;

    @Option(
            names = "--context",
            order = LAST,
            paramLabel = "NAME",
            description = "The context of the kubeconfig.")
    private String context = "";

    @Option(names = "--as", order = LAST, paramLabel = "USER", description = "Act as this user.")
    private String user = "";

    @Option(
            names = "--as-group",
            order = LAST,
            paramLabel = "GROUP",
            description = "Act as a member of this group; can be repeated.")
    private List<String> groups = new ArrayList<>();

    /// @param userAgent names the client in the history and in `managedFields`
    /// @throws TerminalFailure if there is no usable kubeconfig
    public ClusterConnection connect(Terminal terminal, String userAgent) {
        try {
            var config = ClientKubeconfig.read(files(terminal), context);
            Map<String, List<String>> headers = new LinkedHashMap<>(config.impersonation());
            if (!user.isEmpty()) {
                headers.put("Impersonate-User", List.of(user));
            }
            if (!groups.isEmpty()) {
                headers.put("Impersonate-Group", groups);
            }
            if (!headers.isEmpty() && !headers.containsKey("Impersonate-User")) {
                throw new TerminalFailure(
                        "--as-group needs --as, and a kubeconfig's as-groups need its as");
            }
            headers.put("User-Agent", List.of(userAgent));
            return new ClusterConnection(config, headers, terminal);
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
    }

    private List<Path> files(Terminal terminal) {
        Path directory = terminal.directory();
        if (kubeconfig != null) {
            return List.of(directory.resolve(kubeconfig));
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
        String home = terminal.environment().getOrDefault("HOME", System.getProperty("user.home"));
        return Stream.of(
                        Path.of(home, ".kube", "config"), directory.resolve("leme-data/kubeconfig"))
                .filter(Files::exists)
                .findFirst()
                .map(List::of)
                .orElseThrow(() ->
                        new TerminalFailure(
                                "there is neither ~/.kube/config nor ./leme-data/kubeconfig",
                                "Name a file with --kubeconfig or KUBECONFIG, or start"
                                        + " a cluster with 'leme up'."));
    }
}
