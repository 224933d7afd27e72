package io.leme.bench;

import io.leme.bench.growth.ApiGrowth;
import io.leme.bench.growth.GrowthRow;
import io.leme.bench.growth.GrowthRun;
import io.leme.bench.growth.StoreGrowth;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs `leme bench growth`: the same operations at two sizes, on Leme and its peers.
record GrowthCommand(CommandLine line) implements BenchCommand {
    int run() throws IOException, InterruptedException {
        line.need("--start-with", "--kubeconfig");
        line.need("--kubeconfig", "--start-with");
        for (String name : line.list("--rows")) {
            if (!rowNames().contains(name)) {
                line.problem("--rows: " + name + " is not one of " + rowNames());
            }
        }
        List<String> remarks = new ArrayList<>();
        var apiServers = apiServers(remarks::add);
        var run = new GrowthRun(phases(), line.number("--rounds", 1, 1000), System.err::println);
        var storeRows = chosen(StoreGrowth.ROWS);
        try {
            run.measure(storeRows, stores());
            run.measure(chosen(ApiGrowth.ROWS), apiServers);
        } finally {
            System.out.println(machine());
            System.out.print(run.text());
            remarks.forEach(System.out::println);
        }
        return run.passed() ? 0 : 1;
    }

    static List<String> rowNames() {
        return Stream.concat(StoreGrowth.ROWS.stream(), ApiGrowth.ROWS.stream())
                .map(GrowthRow::name)
                .toList();
    }

    private <C> List<GrowthRow<C>> chosen(List<GrowthRow<C>> rows) {
        List<String> names = line.list("--rows");
        int percent = line.number("--scale", 1, 1000);
        return rows.stream()
                .filter(row -> names.isEmpty() || names.contains(row.name()))
                .map(row -> row.scaledTo(percent))
                .toList();
    }

    private List<GrowthRun.Contender<StoreGrowth>> stores() {
        return Stream.of(
                        Optional.of(ServerProgram.leme(javaOptions())),
                        line.path("--earlier")
                                .map(leme -> ServerProgram.lemeOf(leme, javaOptions())),
                        line.optional("--etcd").map(etcd -> ServerProgram.etcd("etcd", etcd)))
                .flatMap(Optional::stream)
                .map(program -> StoreGrowth.contender(program, tempDirectory()))
                .toList();
    }

    private List<GrowthRun.Contender<ApiGrowth>> apiServers(Consumer<String> remarks)
            throws IOException {
        // A gateway that warms itself up would take the processors from the other one.
        List<String> options = new ArrayList<>(List.of("-Dleme.gateway.warmUp=false"));
        options.addAll(javaOptions());
        Path parent = tempDirectory();
        var up = new ServerSource.Up(parent, options);
        var all = new ArrayList<>(List.of(ApiGrowth.contender(LocalApiServer.NAME, up, remarks)));
        if (line.isGiven("--earlier")) {
            var earlier =
                    new ServerSource.Release(Path.of(line.text("--earlier")), parent, options);
            all.add(ApiGrowth.contender("earlier leme", earlier, remarks));
        }
        if (line.isGiven("--kubeconfig")) {
            var endpoint = ApiEndpoint.read(Path.of(line.text("--kubeconfig")));
            var other = new ServerSource.Shell(line.text("--start-with"), endpoint, parent);
            all.add(ApiGrowth.contender("other API server", other, remarks));
        }
        return all;
    }
}
