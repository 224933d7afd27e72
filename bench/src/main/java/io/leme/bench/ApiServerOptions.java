package io.leme.bench;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.gateway.OwnServer;
import io.leme.bench.gateway.RunningServer;
import io.leme.bench.gateway.ServerCommand;
import io.leme.bench.gateway.ServerSource;
import io.leme.bench.gateway.http.ApiEndpoint;
import io.leme.bench.gateway.http.KubeconfigFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that choose the servers of `leme bench gateway`.
final class ApiServerOptions {
    @Option(
            names = "--server",
            paramLabel = "gateway|up",
            description =
                    "start `leme gateway` and a store, or `leme up`; without --against,"
                            + " the default is gateway")
    private @Nullable String layout;

    @Option(
            names = "--against",
            paramLabel = "KUBECONFIG",
            description =
                    "drive the API server of the current context; it should have no"
                            + (" scheduler and no controllers, which would react to the"
                                    + " pods. If it is")
                            + " repeated, or with --server, the servers take turns")
    private List<Path> against = new ArrayList<>();

    @Option(
            names = "--server-pid",
            paramLabel = "PID[,PID...]",
            description =
                    "for each --against, the processes of the API server and then of"
                            + " its store; without them the report lacks CPU time and memory")
    private List<String> processIds = new ArrayList<>();

    @Option(
            names = "--start-with",
            paramLabel = "COMMAND",
            description =
                    "for each --against, a shell command that runs the server and its"
                            + " store in an empty directory, whenever a new one is needed")
    private List<String> commands = new ArrayList<>();

    @Option(names = "--java-opts", description = "JVM options for the gateway, as in '-Xmx1g'")
    private String javaOptions = "";

    @Option(
            names = "--directory",
            defaultValue = "${sys:java.io.tmpdir}",
            description = "parent directory for the servers' data (${DEFAULT-VALUE})")
    private Path directory = Path.of(".");

    Path directory() {
        return directory;
    }

    /// The server of this run first, if it has one. Their names differ.
    List<ServerSource> servers() throws IOException {
        if (!commands.isEmpty() && !processIds.isEmpty()) {
            throw new IllegalArgumentException("--start-with and --server-pid exclude each other");
        }
        List<String> idLists =
                against.size() == 1 && !processIds.isEmpty()
                        ? List.of(String.join(",", processIds))
                        : processIds;
        requireOneForEachServer("--server-pid", idLists);
        requireOneForEachServer("--start-with", commands);
        List<ServerSource> servers = new ArrayList<>();
        Set<String> names = new HashSet<>();
        if (layout != null || against.isEmpty()) {
            var own = OwnServer.Layout.of(Objects.requireNonNullElse(layout, "gateway"));
            servers.add(
                    new OwnServer(
                            own, ServerProgram.javaOptions(javaOptions), List.of(), directory));
            names.add(OwnServer.NAME);
        }
        for (int i = 0; i < against.size(); i++) {
            ApiEndpoint endpoint = KubeconfigFile.read(against.get(i));
            if (!names.add(endpoint.name())) {
                endpoint = endpoint.named(endpoint.name() + " " + (servers.size() + 1));
            }
            servers.add(
                    commands.isEmpty()
                            ? new RunningServer(
                                    endpoint, idLists.isEmpty() ? List.of() : ids(idLists.get(i)))
                            : new ServerCommand(commands.get(i), endpoint, directory));
        }
        return servers;
    }

    private void requireOneForEachServer(String option, List<String> values) {
        if (!values.isEmpty() && values.size() != against.size()) {
            throw new IllegalArgumentException(
                    option
                            + (against.isEmpty()
                                    ? " needs --against"
                                    : " is needed once for each --against"));
        }
    }

    private static List<Long> ids(String list) {
        if (!list.matches("\\d{1,18}(,\\d{1,18})*")) {
            throw new IllegalArgumentException("--server-pid takes process ids, not " + list);
        }
        return Arrays.stream(list.split(",")).map(Long::valueOf).toList();
    }

    /// What the results say about the servers.
    String describe(List<ServerSource> servers) {
        return servers.stream().map(this::describe).collect(Collectors.joining(" and "));
    }

    private String describe(ServerSource server) {
        return switch (server) {
            case RunningServer running -> running.endpoint().url().toString();
            case ServerCommand command -> command.endpoint().url().toString();
            case OwnServer own ->
                    "leme "
                            + own.layout().name().toLowerCase(Locale.ROOT)
                            + (javaOptions.isBlank() ? "" : " with " + javaOptions);
        };
    }
}
