package io.leme.bench.gateway;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Runs the scenarios with small objects, one after the other, on the same servers.
public record GatewayRun(GatewayPlan plan, ResultCollector results) {
    private static final double MEBIBYTE = 1 << 20;
    private static final double MEGABYTE = 1e6;

    /// One client that lists without pause.
    private static final int LISTERS = 1;

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached
    public Results run(String machine) throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            measureAll(plan.openSessions(closer, results));
        }
        return results.results(machine);
    }

    private void measureAll(List<LoadSession> sessions) throws IOException, InterruptedException {
        for (LoadSession session : sessions) {
            warmUp(session);
            create(session);
        }
        for (GatewayScenario scenario : plan.scenarios(GatewayScenario.Group.SMALL_OBJECTS)) {
            int rounds = scenario == GatewayScenario.MEMORY ? 1 : plan.times().rounds();
            for (int round = 1; round <= rounds; round++) {
                for (LoadSession session : sessions) {
                    measure(session, scenario, round);
                }
            }
        }
    }

    private void measure(LoadSession session, GatewayScenario scenario, int round)
            throws IOException, InterruptedException {
        if (scenario != GatewayScenario.CREATE) {
            results.report("%s: round %d of %s".formatted(scenario.title(), round, session.name()));
        }
        switch (scenario) {
            case COLD, FIRST_SMALL, FIRST_LARGE, CREATE, PATCH, APPLY -> {}
            case MEMORY -> memory(session);
            case GET -> drive(session, scenario, round, session.pods().reading());
            case UPDATE -> drive(session, scenario, round, session.pods().updating());
            case LEASE -> drive(session, scenario, round, session.leases());
            case LIST -> list(session, round);
            case WATCH -> watch(session, round);
        }
    }

    /// Renews leases, which use all code of a request, so that the JVMs compile it.
    private void warmUp(LoadSession session) throws InterruptedException {
        if (plan.times().warmUp().isPositive()) {
            results.report("warm-up");
            results.addFailures(
                    "warm-up", session.load(session.leases()).drive(plan.times().warmUp()));
        }
    }

    private void create(LoadSession session) throws InterruptedException {
        results.report("create: %,d pods".formatted(plan.sizes().pods()));
        FixedCountRun creates = session.load(session.pods().creating()).times(plan.sizes().pods());
        if (plan.scenarios().contains(GatewayScenario.CREATE)) {
            session.measure(GatewayScenario.CREATE.title(), 1, creates::measure);
        } else {
            results.addFailures("create", creates.measure(Meter.NONE));
        }
    }

    /// The memory of the store is that of its largest member.
    private void memory(LoadSession session) {
        ApiServer server = session.server();
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        server.residentBytes()
                .findFirst()
                .ifPresent(bytes -> figures.put(Figure.GATEWAY_MEMORY, bytes / MEBIBYTE));
        server.residentBytes()
                .skip(1)
                .max()
                .ifPresent(bytes -> figures.put(Figure.STORE_MEMORY, bytes / MEBIBYTE));
        long live = server instanceof LocalApiServer local ? local.liveHeapBytes() : -1;
        if (live >= 0) {
            figures.put(Figure.HEAP, live / MEBIBYTE);
        }
        results.addFigures(GatewayScenario.MEMORY.title(), session.name(), 1, figures);
    }

    private void drive(
            LoadSession session,
            GatewayScenario scenario,
            int round,
            HttpLoad.RequestSource requests)
            throws InterruptedException {
        HttpLoad load = session.load(requests);
        session.measure(scenario.title(), round, meter -> load.drive(plan.times().phases(), meter));
    }

    private void list(LoadSession session, int round) throws IOException, InterruptedException {
        try (HttpConnections lister = session.connector().open(LISTERS, 1)) {
            String pods = session.namespace().pods();
            HttpLoad load = lister.load(_ -> OutgoingRequest.get(pods));
            var meter = new ResourceMeter(session.server());
            long[] bytes = new long[2];
            Meter counting =
                    meter.with(
                            () -> bytes[0] = load.receivedBytes(),
                            () -> bytes[1] = load.receivedBytes());
            Measurement measured = load.drive(plan.times().phases(), counting);
            Map<Figure, Double> figures = meter.figures(measured.operations());
            figures.put(Figure.BYTES, (bytes[1] - bytes[0]) / MEGABYTE / measured.seconds());
            session.addSample(GatewayScenario.LIST.title(), round, measured, figures);
        }
    }

    private void watch(LoadSession session, int round) throws IOException, InterruptedException {
        try (var watchers = NamespaceWatchers.open(session, plan.sizes().watchers())) {
            session.measure(
                    GatewayScenario.WATCH.title(),
                    round,
                    meter ->
                            watchers.run(
                                    plan.sizes().watchedWrites(), plan.times().phases(), meter));
        }
    }
}
