package io.leme.bench.gateway;

import io.leme.bench.body.ReplicaSetPods;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Results;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/// Runs the scenarios `first-small` and `first-large`: the start of a server, and the first pods
/// that are created in it. Each measurement has a new server, and only one server runs at a time.
///
/// A server that the run does not start is measured in the first round only.
public final class FirstCreatesRun {
    private final GatewayPlan plan;
    private final WriteSizes sizes;
    private final Duration idle;
    private final Consumer<String> progress;
    private final SampleCollector results = new SampleCollector();

    /// @param idle time between the start of a server and its creates
    /// @param progress receives a message before each step
    public FirstCreatesRun(
            GatewayPlan plan, WriteSizes sizes, Duration idle, Consumer<String> progress) {
        this.idle = idle;
        this.plan = plan;
        this.sizes = sizes;
        this.progress = progress;
    }

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached
    public Results run(String machine) throws IOException, InterruptedException {
        if (plan.times().warmUp().isPositive()) {
            warmUpDriver();
        }
        for (int round = 1; round <= plan.times().rounds(); round++) {
            for (GatewayScenario scenario : plan.scenarios(GatewayScenario.Group.FIRST_CREATES)) {
                progress.accept("%s: round %d".formatted(scenario.title(), round));
                for (ServerSource source : plan.servers()) {
                    if (round == 1 || source.startsServer()) {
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
        progress.accept("warm-up of the driver");
        try (ApiServer ceiling = ApiCeiling.start(plan.client().protocol(), plan.directory());
                LoadSession session = open(ceiling);
                var client = new GoClient(session.connector(), plan.client())) {
            var pods = DeploymentPods.prepare(session.namespace(), 1, ReplicaSetPods.LARGE_BYTES);
            var phases = new Phases(Duration.ZERO, plan.times().warmUp());
            var _ = client.load(pods::create).drive(phases, () -> {}, () -> {});
        }
    }

    private void measure(GatewayScenario scenario, int round, ServerSource source)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            ApiServer server = closer.add(source.open());
            results.add(server, "start", round, server.startFigures());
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
            GoClient client = closer.add(new GoClient(session.connector(), plan.client()));
            closer.add("pods", () -> pods.cleanUp(session, client));
            var meter = new GatewayMeter(server);
            meter.start();
            Measurement measured = client.send(pods.count(), pods::create);
            meter.stop();
            results.add(server, scenario.title(), round, meter.figures(measured), measured);
        }
    }

    /// With one connection, so that the server does little before the creates.
    private LoadSession open(ApiServer server) throws IOException, InterruptedException {
        var client = new GatewayPlan.Client(plan.client().protocol(), 1, 1);
        return LoadSession.open(server, client, results::addProblem);
    }
}
