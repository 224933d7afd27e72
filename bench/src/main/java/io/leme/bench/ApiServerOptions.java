package io.leme.bench;

import io.leme.bench.gateway.OwnServer;
import io.leme.bench.gateway.RunningServer;
import io.leme.bench.gateway.ServerCommand;
import io.leme.bench.gateway.ServerSource;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.http.KubeconfigFile;
import io.leme.common.cli.CommandLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the flags that choose the servers of `leme bench gateway`.
record ApiServerOptions(CommandLine line) implements BenchCommand {
    /// Leme's server comes first, if there is one. The names are distinct.
    List<ServerSource> servers() throws IOException {
        List<String> kubeconfigs = line.all("--kubeconfig");
        List<String> commands = line.all("--start-with");
        List<String> idLists = line.all("--server-pid");
        if (!commands.isEmpty() && !idLists.isEmpty()) {
            throw new IllegalArgumentException("--start-with and --server-pid exclude each other");
        }
        if (kubeconfigs.size() == 1 && !idLists.isEmpty()) {
            idLists = List.of(String.join(",", idLists));
        }
        requireOneForEachServer("--server-pid", idLists);
        requireOneForEachServer("--start-with", commands);
        List<ServerSource> servers = new ArrayList<>();
        Set<String> names = new HashSet<>();
        if (line.isGiven("--server") || kubeconfigs.isEmpty()) {
            String layout = line.optional("--server").orElse("gateway");
            servers.add(
                    new OwnServer(
                            OwnServer.Layout.of(layout),
                            javaOptions(),
                            List.of(),
                            tempDirectory()));
            names.add(OwnServer.NAME);
        }
        for (int i = 0; i < kubeconfigs.size(); i++) {
            ApiEndpoint endpoint = KubeconfigFile.read(Path.of(kubeconfigs.get(i)));
            if (!names.add(endpoint.name())) {
                endpoint = endpoint.named(endpoint.name() + " " + (servers.size() + 1));
            }
            List<Long> ids = idLists.isEmpty() ? List.of() : ids(idLists.get(i));
            servers.add(
                    commands.isEmpty()
                            ? new RunningServer(endpoint, ids)
                            : new ServerCommand(commands.get(i), endpoint, tempDirectory()));
        }
        return servers;
    }

    private void requireOneForEachServer(String flag, List<String> values) {
        int servers = line.all("--kubeconfig").size();
        if (!values.isEmpty() && values.size() != servers) {
            throw new IllegalArgumentException(
                    flag
                            + (servers == 0 ? " needs" : " is needed once for each")
                            + " --kubeconfig");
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
                            + line.optional("--java-opts").map(" with "::concat).orElse("");
        };
    }
}
