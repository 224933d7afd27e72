package io.leme.bench.gateway;

import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Runs the scenario `cold`: pods are created and read and leases renewed from the moment at which
/// the server is ready, and again after a minute of all three at once.
///
/// The results have a scenario for each step, with its begin and end in seconds of load.
public final class ColdRun {
    private final GatewayPlan plan;
    private final ResultCollector results;
    private Duration elapsed = Duration.ZERO;

    public ColdRun(GatewayPlan plan, ResultCollector results) {
        this.plan = plan;
        this.results = results;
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
        results.report("cold: start");
        try (ApiServer server = source.open();
                LoadSession session = LoadSession.open(server, plan.client(), results)) {
            results.addFigures("start", session.name(), 1, server.startFigures());
            measureEach(session, times.step());
            measure("mixed", session, mixed(session), times.mixed());
            measureEach(session, times.step());
            results.report("cold: end");
        }
        return results.results(machine);
    }

    /// Sends the load to a server that does nothing, because the driver would otherwise compile
    /// during the first steps, on the processors of the server.
    private void warmUpDriver(Duration length) throws IOException, InterruptedException {
        results.report("cold: warm-up of the driver");
        GatewayPlan.Client client = plan.client();
        try (ApiServer ceiling = ApiCeiling.start(client.protocol(), plan.directory());
                LoadSession session = LoadSession.open(ceiling, client, results)) {

            var _ = session.load(session.pods().creating()).drive(length.dividedBy(2));
            var _ = session.load(mixed(session)).drive(length.dividedBy(2));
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
        results.report("cold: " + title);
        var phases = new Phases(Duration.ZERO, length);
        session.measure(title, 1, meter -> session.load(requests).drive(phases, meter));
    }

    /// Requests of several sources in turn.
    record MixedRequests(List<HttpLoad.RequestSource> sources) implements HttpLoad.RequestSource {
        @Override
        public OutgoingRequest request(int slot, long number) {
            return source(number).request(slot, number);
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
