package io.leme.bench;

import io.leme.bench.gateway.http.HttpProtocol;
import io.leme.bench.overload.OverloadPlan;
import io.leme.bench.overload.OverloadRun;
import io.leme.bench.overload.OverloadScenario;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs `leme bench overload`: requests that would exhaust a server, beside an ordinary user.
@Command(
        name = "overload",
        description = {
            "Starts `leme up` on the loopback interface and overloads it while an"
                    + " ordinary user works. Exits with 1 if the process dies, that user gets"
                    + " an error, or the load gets an unexpected response. Writes overload.txt.",
            "Scenarios: huge-pod, bad-labels, merge-patch, large-creates,"
                    + " stalled-writers, large-puts, json-range, history, stalled-readers,"
                    + " kubectl, list-FORM (one list) and lists-FORM (20 at once), where FORM"
                    + " is json, protobuf, table, metadata or yaml."
        },
        mixinStandardHelpOptions = true)
final class OverloadCommand implements Callable<Integer> {
    @Option(
            names = "--scenarios",
            split = ",",
            defaultValue = "all",
            description = "scenarios to run; `all` leaves out those with YAML (${DEFAULT-VALUE})")
    private List<String> scenarios = List.of();

    @Option(
            names = "--heap",
            description = "heap of the server, or `default` for the launcher's (${DEFAULT-VALUE})")
    private String heap = "256m";

    @Option(names = "--rounds", description = "repetitions of each scenario (${DEFAULT-VALUE})")
    private int rounds = 10;

    @Option(
            names = "--pods",
            description = "pods that are listed, if so many fit (${DEFAULT-VALUE})")
    private int pods = 50_000;

    @Option(names = "--keys", description = "keys of json-range (${DEFAULT-VALUE})")
    private int keys = 1_000_000;

    @Option(
            names = "--http",
            split = ",",
            defaultValue = "2,1.1",
            description =
                    "versions that the rounds use in turn: 2 on one connection, 1.1"
                            + " on one for each request (${DEFAULT-VALUE})")
    private List<String> http = List.of();

    @Option(
            names = "--idle",
            defaultValue = "0",
            description =
                    "seconds without load at the end, after which memory is measured"
                            + " again (${DEFAULT-VALUE})")
    private double idleSeconds;

    @Mixin private OverloadOptions options = new OverloadOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var plan =
                new OverloadPlan(
                        OverloadScenario.parseAll(scenarios),
                        rounds,
                        http.stream().map(HttpProtocol::of).toList(),
                        OverloadPlan.Amounts.full(pods, keys),
                        options.javaOptions(heap),
                        options.directory(),
                        true,
                        LoadOptions.seconds(idleSeconds));
        String conditions =
                "%d rounds with HTTP %s; %d keys; heap %s"
                        .formatted(rounds, String.join(", ", http), keys, heap);
        return options.publish(
                "overload.txt", conditions, new OverloadRun(plan, System.err::println).run());
    }
}
