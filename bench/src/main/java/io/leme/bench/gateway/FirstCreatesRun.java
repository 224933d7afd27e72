package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.io.IOException;
import java.time.Duration;

/// Runs the scenarios `first-small` and `first-large`: the start of a server, and the first pods
/// that are created in it. Each measurement has a new server, and only one server runs at a time.
///
/// A server that the run does not start is measured in the first round only.
///
/// @param idle time between the start of a server and its creates
public record FirstCreatesRun(
        GatewayPlan plan, WriteSizes sizes, Duration idle, ResultCollector results) {

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached
    public Results run(String machine) throws IOException, InterruptedException {
        if (plan.times().warmUp().isPositive()) {
            warmUpDriver();
        }
        for (int round = 1; round <= plan.times().rounds(); round++) {
            for (GatewayScenario scenario : plan.scenarios(GatewayScenario.Group.FIRST_CREATES)) {
                results.report("%s: round %d".formatted(scenario.title(), round));
                for (ServerSource source : plan.servers()) {
                    if (round == 1 || !(source instanceof ServerSource.Running)) {
                        measure(scenario, round, source);
                    }
                }
            }
        }
        return results.results(machine);
    }

    /// Sends creates to a server that does nothing, because the driver would otherwise compile
    /// during the first measurement, on the processors of the server.
    private void warmUpDriver() throws IOException, InterruptedException {
        results.report("warm-up of the driver");
        try (ApiServer ceiling = ApiCeiling.start(plan.client().protocol(), plan.directory());
                LoadSession session = open(ceiling);
                var client = session.openWithGzip(plan.client())) {
            var pods = DeploymentPods.prepare(session.namespace(), 1, ReplicaSetPods.LARGE_BYTES);
            var _ = client.load(pods::create).drive(plan.times().warmUp());
        }
    }

    private void measure(GatewayScenario scenario, int round, ServerSource source)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            ApiServer server = closer.add(source.open());
            results.addFigures("start", server.endpoint().name(), round, server.startFigures());
            Thread.sleep(idle);
            LoadSession session = closer.add(open(server));
            DeploymentPods pods =
                    scenario == GatewayScenario.FIRST_SMALL
                            ? DeploymentPods.prepare(
                                    session.namespace(),
                                    sizes.smallPods(),
                                    ReplicaSetPods.SMALL_BYTES)
                            : DeploymentPods.prepare(
                                    session.namespace(), sizes.largePods(), sizes.largePodBytes());
            HttpConnections client = closer.add(session.openWithGzip(plan.client()));
            closer.add("pods", () -> session.cleanUp(client.load(pods::delete), pods.count()));
            session.measure(
                    scenario.title(),
                    round,
                    client.load(pods::create).times(pods.count())::measure);
        }
    }

    /// With one connection, so that the server does little before the creates.
    private LoadSession open(ApiServer server) throws IOException, InterruptedException {
        var client = new GatewayPlan.Client(plan.client().protocol(), 1, 1);
        return LoadSession.open(server, client, results);
    }
}
