package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs the scenarios `patch` and `apply`, one after the other, on the same servers.
public record LargeObjectRun(GatewayPlan plan, WriteSizes sizes, ResultCollector results) {

    /// The load of one scenario on one server.
    private record Turn(LoadSession session, WriteLoad writes, HttpLoad requests) {
        /// Returns when the server is idle again.
        Measurement drive(Duration length) throws InterruptedException {
            Measurement measured = requests.drive(length);
            return writes.awaitEffects(requests.successes())
                    .map(measured::withFailure)
                    .orElse(measured);
        }
    }

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached, or refuses the objects
    public Results run(String machine) throws IOException, InterruptedException {
        try (var servers = new Closer()) {
            List<LoadSession> sessions = plan.openSessions(servers, results);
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
                results.report(
                        "%s: objects and warm-up of %s"
                                .formatted(scenario.title(), session.name()));
                Turn turn = prepare(scenario, session, closer);
                warmUp(turn, plan.times().warmUp());
                turns.add(turn);
            }
            for (int round = 1; round <= plan.times().rounds(); round++) {
                for (Turn turn : turns) {
                    results.report(
                            "%s: round %d of %s"
                                    .formatted(scenario.title(), round, turn.session.name()));
                    warmUp(turn, plan.times().ramp());
                    measure(scenario, round, turn);
                }
            }
        }
    }

    private Turn prepare(GatewayScenario scenario, LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        HttpConnections client = closer.add(session.openWithGzip(plan.client()));
        WriteLoad writes =
                scenario == GatewayScenario.PATCH
                        ? patches(session, client, closer)
                        : applies(session, client, closer);
        return new Turn(session, writes, client.load(_ -> writes.next()));
    }

    private WriteLoad patches(LoadSession session, HttpConnections client, Closer closer)
            throws IOException, InterruptedException {
        var pods =
                DeploymentPods.prepare(
                        session.namespace(), sizes.largePods(), sizes.largePodBytes());
        closer.add("pods", () -> session.cleanUp(client.load(pods::delete), pods.count()));
        return closer.add(StatusPatches.start(session, client, pods, sizes.watchers()));
    }

    private WriteLoad applies(LoadSession session, HttpConnections client, Closer closer)
            throws IOException, InterruptedException {
        var applies = new CustomApplies(session, sizes.customObjects());
        closer.add("custom objects", applies::cleanUp);
        applies.start(client);
        return applies;
    }

    private void warmUp(Turn turn, Duration length) throws InterruptedException {
        if (length.isPositive()) {
            results.addFailures("warm-up of " + turn.session.name(), turn.drive(length));
        }
    }

    /// The CPU time includes the requests in flight at the end, and the events that watchers
    /// receive after it. A server that lets its watchers fall behind would otherwise seem cheaper.
    private void measure(GatewayScenario scenario, int round, Turn turn)
            throws InterruptedException {
        Map<Figure, Long> before = turn.writes.counts();
        long successesBefore = turn.requests.successes();
        var meter = new ResourceMeter(turn.session.server());
        meter.start();
        Measurement measured = turn.drive(plan.times().measure());
        meter.stop();
        Map<Figure, Double> figures = meter.figures(turn.requests.successes() - successesBefore);
        turn.writes
                .counts()
                .forEach((figure, count) ->
                        figures.put(figure, (double) count - before.getOrDefault(figure, 0L)));
        turn.session.addSample(scenario.title(), round, measured, figures);
    }
}
