package io.leme.bench.gateway;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ExternalApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the flags that choose the servers of `leme bench gateway`.
record ApiServerOptions(CommandLine line) implements BenchCommand {
    /// Leme's server comes first, if there is one. The names are distinct.
    List<ServerSource> servers() throws IOException {
        List<String> kubeconfigs = line.all("--kubeconfig");
        List<String> commands = line.all("--start-with");
        List<String> idLists = line.all("--server-pid");
        BenchCommand.require(
                commands.isEmpty() || idLists.isEmpty(),
                "--start-with and --server-pid exclude each other");
        if (kubeconfigs.size() == 1 && !idLists.isEmpty()) {
            idLists = List.of(String.join(",", idLists));
        }
        requireOneForEachServer("--server-pid", idLists);
        requireOneForEachServer("--start-with", commands);
        List<ServerSource> servers = new ArrayList<>();
        Set<String> names = new HashSet<>();
        if (line.isGiven("--server") || kubeconfigs.isEmpty()) {
            servers.add(leme(line.optional("--server").orElse("gateway")));
            names.add(LocalApiServer.NAME);
        }
        for (int i = 0; i < kubeconfigs.size(); i++) {
            ApiEndpoint endpoint = ApiEndpoint.read(Path.of(kubeconfigs.get(i)));
            if (!names.add(endpoint.name())) {
                endpoint = endpoint.named(endpoint.name() + " " + (servers.size() + 1));
            }
            List<Long> ids = idLists.isEmpty() ? List.of() : ids(idLists.get(i));
            servers.add(
                    commands.isEmpty()
                            ? new ServerSource.Running(ExternalApiServer.running(endpoint, ids))
                            : new ServerSource.Shell(commands.get(i), endpoint, tempDirectory()));
        }
        return servers;
    }

    private ServerSource leme(String command) {
        return switch (command) {
            case "up" -> new ServerSource.Up(tempDirectory(), javaOptions());
            case "gateway" ->
                    new ServerSource.Gateway(
                            tempDirectory(), javaOptions(), ServerProgram.leme(List.of()));
            default ->
                    throw new IllegalArgumentException("--server is gateway or up, not " + command);
        };
    }

    private void requireOneForEachServer(String flag, List<String> values) {
        int servers = line.all("--kubeconfig").size();
        BenchCommand.require(
                values.isEmpty() || values.size() == servers,
                flag + (servers == 0 ? " needs" : " is needed once for each") + " --kubeconfig");
    }

    private static List<Long> ids(String list) {
        BenchCommand.require(
                list.matches("\\d{1,18}(,\\d{1,18})*"),
                "--server-pid takes process ids, not " + list);
        return Arrays.stream(list.split(",")).map(Long::valueOf).toList();
    }

    /// Describes the servers for the heading of the results.
    String describe(List<ServerSource> servers) {
        return servers.stream().map(this::describe).collect(Collectors.joining(" and "));
    }

    private String describe(ServerSource server) {
        String options = line.optional("--java-opts").map(" with "::concat).orElse("");
        return switch (server) {
            case ServerSource.Running running -> running.server().endpoint().url().toString();
            case ServerSource.Shell shell -> shell.endpoint().url().toString();
            case ServerSource.Up _ -> "leme up" + options;
            case ServerSource.Release release -> release.launcher() + " up" + options;
            case ServerSource.Gateway _ -> "leme gateway" + options;
        };
    }
}
