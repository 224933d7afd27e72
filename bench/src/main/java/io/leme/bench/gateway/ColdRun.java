package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.ResponseHandler;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Runs the scenario `cold`: pods are created and read and leases renewed from the moment at which
/// the server is ready, and again after a minute of all three at once.
///
/// The results have a scenario for each step, with its begin and end in seconds of load.
public final class ColdRun {
    private final GatewayPlan plan;
    private final Consumer<String> progress;
    private final SampleCollector results = new SampleCollector();
    private Duration elapsed = Duration.ZERO;

    /// @param progress receives a message before each step
    public ColdRun(GatewayPlan plan, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /// @param source of the one server that is measured
    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached
    public Results run(ServerSource source, String machine)
            throws IOException, InterruptedException {
        GatewayPlan.ColdTimes times = plan.times().cold();
        if (times.driverWarmUp().isPositive()) {
            warmUpDriver(times.driverWarmUp());
        }
        progress.accept("cold: start");
        try (ApiServer server = source.open();
                LoadSession session =
                        LoadSession.open(server, plan.client(), results::addProblem)) {
            results.add(server, "start", 1, server.startFigures());
            measureEach(session, times.step());
            measure("mixed", session, mixed(session), times.mixed());
            measureEach(session, times.step());
            progress.accept("cold: end");
        }
        return results.results(machine);
    }

    /// Sends the load to a server that does nothing, because the driver would otherwise compile
    /// during the first steps, on the processors of the server.
    private void warmUpDriver(Duration length) throws IOException, InterruptedException {
        progress.accept("cold: warm-up of the driver");
        GatewayPlan.Client client = plan.client();
        try (ApiServer ceiling = ApiCeiling.start(client.protocol(), plan.directory());
                LoadSession session = LoadSession.open(ceiling, client, results::addProblem)) {
            var phases = new Phases(Duration.ZERO, length.dividedBy(2));
            var _ = session.load(session.pods().creating()).drive(phases, () -> {}, () -> {});
            var _ = session.load(mixed(session)).drive(phases, () -> {}, () -> {});
        }
    }

    private void measureEach(LoadSession session, Duration length) throws InterruptedException {
        measure("create", session, session.pods().creating(), length);
        measure("get", session, session.pods().reading(), length);
        measure("lease", session, session.leases(), length);
    }

    private static HttpLoad.RequestSource mixed(LoadSession session) {
        PodRequests pods = session.pods();
        return new MixedRequests(List.of(pods.creating(), pods.reading(), session.leases()));
    }

    private void measure(
            String name, LoadSession session, HttpLoad.RequestSource requests, Duration length)
            throws InterruptedException {
        Duration end = elapsed.plus(length);
        String title = "%s, %d-%d s".formatted(name, elapsed.toSeconds(), end.toSeconds());
        elapsed = end;
        progress.accept("cold: " + title);
        var meter = new GatewayMeter(session.server());
        var phases = new Phases(Duration.ZERO, length);
        Measurement measured = session.load(requests).drive(phases, meter::start, meter::stop);
        results.add(session.server(), title, 1, meter.figures(measured), measured);
    }

    /// Requests of several sources in turn.
    record MixedRequests(List<HttpLoad.RequestSource> sources) implements HttpLoad.RequestSource {
        @Override
        public void send(HttpConnections connections, int slot, long number, ResponseHandler handler) {
            source(number).send(connections, slot, number, handler);
        }

        @Override
        public void read(int slot, long number, String response) {
            source(number).read(slot, number, response);
        }

        @Override
        public int readBytes() {
            return sources.stream().mapToInt(HttpLoad.RequestSource::readBytes).max().orElse(0);
        }

        private HttpLoad.RequestSource source(long number) {
            return sources.get((int) (number % sources.size()));
        }
    }
}
