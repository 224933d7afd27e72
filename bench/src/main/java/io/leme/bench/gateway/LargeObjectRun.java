package io.leme.bench.gateway;

import io.leme.bench.load.Measurement;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Figure;
import io.leme.bench.report.Results;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Runs the scenarios `patch` and `apply`, one after the other, on the same servers.
public final class LargeObjectRun {

    private final GatewayPlan plan;
    private final WriteSizes sizes;
    private final Consumer<String> progress;
    private final SampleCollector results = new SampleCollector();

    /// The load of one scenario on one server.
    private record Turn(ApiServer server, WriteLoad writes, HttpLoad requests) {
        /// Returns when the server is idle again.
        Measurement drive(Duration length) throws InterruptedException {
            Measurement measured =
                    requests.drive(new Phases(Duration.ZERO, length), () -> {}, () -> {});
            return writes.awaitEffects(requests.successes())
                    .map(measured::withFailure)
                    .orElse(measured);
        }
    }

    /// @param progress receives a message before each step
    public LargeObjectRun(GatewayPlan plan, WriteSizes sizes, Consumer<String> progress) {
        this.plan = plan;
        this.sizes = sizes;
        this.progress = progress;
    }

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached, or refuses the objects
    public Results run(String machine) throws IOException, InterruptedException {
        try (var servers = new Closer()) {
            List<LoadSession> sessions = plan.openSessions(servers, results::addProblem);
            for (GatewayScenario scenario : plan.scenarios(GatewayScenario.Group.LARGE_OBJECTS)) {
                measure(scenario, sessions);
            }
        }
        return results.results(machine);
    }

    private void measure(GatewayScenario scenario, List<LoadSession> sessions)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            List<Turn> turns = new ArrayList<>();
            for (LoadSession session : sessions) {
                progress.accept(
                        "%s: objects and warm-up of %s"
                                .formatted(scenario.title(), session.server().name()));
                Turn turn = prepare(scenario, session, closer);
                warmUp(turn, plan.times().warmUp());
                turns.add(turn);
            }
            for (int round = 1; round <= plan.times().rounds(); round++) {
                for (Turn turn : turns) {
                    progress.accept(
                            "%s: round %d of %s"
                                    .formatted(scenario.title(), round, turn.server.name()));
                    warmUp(turn, plan.times().ramp());
                    measure(scenario, round, turn);
                }
            }
        }
    }

    private Turn prepare(GatewayScenario scenario, LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        GoClient client = closer.add(new GoClient(session.connector(), plan.client()));
        WriteLoad writes =
                scenario == GatewayScenario.PATCH
                        ? patches(session, client, closer)
                        : applies(session, client, closer);
        return new Turn(session.server(), writes, client.load(_ -> writes.next()));
    }

    private WriteLoad patches(LoadSession session, GoClient client, Closer closer)
            throws IOException, InterruptedException {
        var pods =
                DeploymentPods.prepare(
                        session.namespace(), sizes.largePods(), sizes.largePodBytes());
        closer.add("pods", () -> pods.cleanUp(session, client));
        return closer.add(StatusPatches.start(session, client, pods, sizes.watchers()));
    }

    private WriteLoad applies(LoadSession session, GoClient client, Closer closer)
            throws IOException, InterruptedException {
        var applies = new CustomApplies(session, sizes.customObjects());
        closer.add("custom objects", applies::cleanUp);
        applies.start(client);
        return applies;
    }

    private void warmUp(Turn turn, Duration length) throws InterruptedException {
        if (length.isPositive()) {
            results.addFailures("warm-up of " + turn.server.name(), turn.drive(length));
        }
    }

    /// The CPU time includes the requests in flight at the end, and the events that watchers
    /// receive after it. A server that lets its watchers fall behind would otherwise seem cheaper.
    private void measure(GatewayScenario scenario, int round, Turn turn)
            throws InterruptedException {
        Map<Figure, Long> countsBefore = turn.writes.counts();
        long successesBefore = turn.requests.successes();
        var meter = new GatewayMeter(turn.server);
        meter.start();
        Measurement measured = turn.drive(plan.times().measure());
        meter.stop();
        Map<Figure, Double> figures =
                meter.figures(measured, turn.requests.successes() - successesBefore);
        turn.writes
                .counts()
                .forEach((figure, count) ->
                        figures.put(
                                figure, (double) (count - countsBefore.getOrDefault(figure, 0L))));
        results.add(turn.server, scenario.title(), round, figures, measured);
    }
}
