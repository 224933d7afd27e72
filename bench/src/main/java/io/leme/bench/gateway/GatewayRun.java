package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Figure;
import io.leme.bench.report.Results;
import io.leme.common.lifecycle.Closer;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Runs the scenarios with small objects, one after the other, on the same servers.
public final class GatewayRun {
    private static final double MEBIBYTE = 1 << 20;
    private static final double MEGABYTE = 1e6;

    /// One client that lists without pause.
    private static final int LISTERS = 1;

    private final GatewayPlan plan;
    private final Consumer<String> progress;
    private final SampleCollector results = new SampleCollector();

    /// @param progress receives a message before each step
    public GatewayRun(GatewayPlan plan, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /// @param machine description above the results
    /// @throws IOException if a server can't be started or reached
    public Results run(String machine) throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            measureAll(plan.openSessions(closer, results::addProblem));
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
            progress.accept(
                    "%s: round %d of %s"
                            .formatted(scenario.title(), round, session.server().name()));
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
        if (plan.times().warmUp().isZero()) {
            return;
        }
        progress.accept("warm-up");
        var phases = new Phases(Duration.ZERO, plan.times().warmUp());
        results.addFailures(
                "warm-up", session.load(session.leases()).drive(phases, () -> {}, () -> {}));
    }

    private void create(LoadSession session) throws InterruptedException {
        progress.accept("create: %,d pods".formatted(plan.sizes().pods()));
        var meter = new GatewayMeter(session.server());
        meter.start();
        HttpLoad load = session.load(session.pods().creating());
        Measurement measured = new FixedCountRun(load, plan.sizes().pods()).run();
        meter.stop();
        if (plan.scenarios().contains(GatewayScenario.CREATE)) {
            add(session, GatewayScenario.CREATE, 1, meter.figures(measured), measured);
        } else {
            results.addFailures("create", measured);
        }
    }

    private void memory(LoadSession session) throws IOException, InterruptedException {
        Map<Figure, Double> figures = new GatewayMeter(session.server()).memory();
        long live = session.server().liveHeapBytes();
        if (live >= 0) {
            figures.put(Figure.HEAP, live / MEBIBYTE);
        }
        results.add(session.server(), GatewayScenario.MEMORY.title(), 1, figures);
    }

    private void drive(
            LoadSession session,
            GatewayScenario scenario,
            int round,
            HttpLoad.RequestSource requests)
            throws InterruptedException {
        HttpLoad load = session.load(requests);
        var meter = new GatewayMeter(session.server());
        Measurement measured = load.drive(plan.times().phases(), meter::start, meter::stop);
        add(session, scenario, round, meter.figures(measured), measured);
    }

    private void list(LoadSession session, int round) throws IOException, InterruptedException {
        try (HttpConnections lister = session.connector().open(LISTERS, 1)) {
            String pods = session.namespace().pods();
            HttpLoad load = HttpLoad.of(lister, HttpMethod.GET, number -> pods);
            var meter = new GatewayMeter(session.server());
            long[] bytes = new long[2];
            Measurement measured =
                    load.drive(
                            plan.times().phases(),
                            () -> {
                                bytes[0] = load.receivedBytes();
                                meter.start();
                            },
                            () -> {
                                bytes[1] = load.receivedBytes();
                                meter.stop();
                            });
            Map<Figure, Double> figures = meter.figures(measured);
            figures.put(Figure.BYTES, (bytes[1] - bytes[0]) / MEGABYTE / measured.seconds());
            add(session, GatewayScenario.LIST, round, figures, measured);
        }
    }

    private void watch(LoadSession session, int round) throws IOException, InterruptedException {
        var meter = new GatewayMeter(session.server());
        try (NamespaceWatchers watchers =
                NamespaceWatchers.open(session, plan.sizes().watchers())) {
            Measurement measured =
                    watchers.run(
                            plan.sizes().watchedWrites(),
                            plan.times().phases(),
                            meter::start,
                            meter::stop);
            add(session, GatewayScenario.WATCH, round, meter.figures(measured), measured);
        }
    }

    private void add(
            LoadSession session,
            GatewayScenario scenario,
            int round,
            Map<Figure, Double> figures,
            Measurement measured) {
        results.add(session.server(), scenario.title(), round, figures, measured);
    }
}
