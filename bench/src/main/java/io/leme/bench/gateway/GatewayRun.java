package io.leme.bench.gateway;

import io.leme.bench.gateway.GatewayScenario.Group;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.ServerSource;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiLoad;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.Recorder;

/// Measures the scenarios of one group. The servers take turns in each round.
record GatewayRun(CommandLine line, ResultCollector results) implements BenchCommand {
    private static final int CONFIG_MAPS = 100;
    private static final long MAX_NANOS = 600_000_000_000L;
    private static final double MEGABYTE = 1e6;

    /// A scenario that is prepared on one server.
    private interface Turn {
        void measure(int round) throws IOException, InterruptedException;
    }

    /// @throws IOException if a server can't be started or reached, or refuses the objects
    ResultCollector measure(List<GatewayScenario> scenarios, List<ServerSource> servers)
            throws IOException, InterruptedException {
        if (scenarios.getFirst().group() == Group.FIRST_CREATES) {
            onNewServers(scenarios, servers);
            return results;
        }
        try (var closer = new Closer()) {
            List<LoadSession> sessions = new ArrayList<>();
            for (ServerSource source : servers) {
                sessions.add(
                        closer.add(LoadSession.open(closer.add(source.open()), shape(), results)));
            }
            if (scenarios.getFirst().group() == Group.SMALL_OBJECTS) {
                for (LoadSession session : sessions) {
                    createPods(session, scenarios.contains(GatewayScenario.CREATE));
                }
            }
            for (GatewayScenario scenario : scenarios) {
                takeTurns(scenario, sessions);
            }
        }
        return results;
    }

    private void takeTurns(GatewayScenario scenario, List<LoadSession> sessions)
            throws IOException, InterruptedException {
        int rounds =
                switch (scenario) {
                    case CREATE -> 0;
                    case MEMORY -> 1;
                    default -> line.number("--rounds");
                };
        try (var closer = new Closer()) {
            List<Turn> turns = new ArrayList<>();
            for (LoadSession session : sessions) {
                turns.add(prepare(scenario, session, closer));
            }
            for (int round = 1; round <= rounds; round++) {
                for (int i = 0; i < turns.size(); i++) {
                    results.report(
                            "%s: round %d of %s"
                                    .formatted(scenario.title(), round, sessions.get(i).name()));
                    turns.get(i).measure(round);
                }
            }
        }
    }

    private Turn prepare(GatewayScenario scenario, LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        return switch (scenario) {
            case COLD, FIRST_SMALL, FIRST_LARGE, CREATE -> _ -> {};
            case MEMORY -> _ -> session.measureMemory(scenario.title());
            case GET -> closedLoop(scenario, session, session.load(session::read));
            case UPDATE -> closedLoop(scenario, session, session.load(session::update));
            case LEASE -> closedLoop(scenario, session, session.load(session::renew));
            case LIST -> round -> list(session, round);
            case WATCH -> round -> watch(session, round);
            case PATCH -> patches(session, closer);
            case APPLY -> {
                ApiCaller client = closer.add(session.connectWithGzip(shape()));
                ApiLoad applies = session.applies(client, line.number("--custom-objects"), closer);
                yield largeWrites(scenario, session, applies, Optional.empty());
            }
        };
    }

    /// The warm-up renews leases, which use all code of a request, so that the JVMs compile it.
    private void createPods(LoadSession session, boolean measured) throws InterruptedException {
        if (line.seconds("--warm-up").isPositive()) {
            results.report("warm-up");
            results.addFailures(
                    "warm-up", session.load(session::renew).drive(line.seconds("--warm-up")));
        }
        results.report("create: %,d pods".formatted(line.number("--pods")));
        FixedCountRun creates = session.load(session::create).times(line.number("--pods"));
        if (measured) {
            session.measure("create", 1, creates::measure);
        } else {
            results.addFailures("create", creates.measure(Meter.NONE));
        }
    }

    private Turn closedLoop(GatewayScenario scenario, LoadSession session, ApiLoad load) {
        return round ->
                session.measure(scenario.title(), round, meter -> load.drive(roundPhases(), meter));
    }

    /// One client lists without pause.
    private void list(LoadSession session, int round) throws IOException, InterruptedException {
        try (ApiCaller lister = session.connect(1)) {
            ApiLoad load = lister.load(_ -> OutgoingRequest.get(session.pods().collection()));
            var meter = new ResourceMeter(session.server());
            var bytes = new AtomicLong();
            Meter counting =
                    meter.with(
                            () -> bytes.set(-load.receivedBytes()),
                            () -> bytes.addAndGet(load.receivedBytes()));
            Measurement measured = load.drive(roundPhases(), counting);
            Map<Figure, Double> figures = meter.figures(measured.operations());
            figures.put(Figure.BYTES, bytes.get() / MEGABYTE / measured.seconds());
            session.addSample("list", round, measured, figures);
        }
    }

    /// Updates config maps at a fixed rate. An operation is one event at one watcher, and its
    /// latency counts from the sending of the update. Every watcher must receive every update.
    private void watch(LoadSession session, int round) throws IOException, InterruptedException {
        BenchNamespace namespace = session.namespace();
        for (int map = 0; map < CONFIG_MAPS; map++) {
            namespace.caller().call(namespace.writeConfigMap(HttpMethod.POST, map), 201, 409);
        }
        var latencies = new Recorder(MAX_NANOS, 3);
        Consumer<ObjectHead> timer =
                event -> {
                    long sent =
                            Long.parseLong(
                                    ObjectHead.jsonField(event.json(), BenchNamespace.STAMP));
                    latencies.recordValue(Math.clamp(System.nanoTime() - sent, 1, MAX_NANOS));
                };
        ApiLoad updates =
                namespace
                        .caller()
                        .load(i -> namespace.writeConfigMap(HttpMethod.PUT, i % CONFIG_MAPS));
        var pace = new Pace.OpenLoop(line.decimal("--watched-writes"), updates.connectionCount());
        var list = OutgoingRequest.get(namespace.path("configmaps"));
        int count = line.number("--watchers");
        try (var watchers = WatcherGroup.open(session, list, count, timer)) {
            session.measure(
                    "watch",
                    round,
                    meter -> {
                        var events = new AtomicLong();
                        Meter counting =
                                meter.with(
                                        () -> events.set(-watchers.changes()),
                                        () -> events.addAndGet(watchers.changes()));
                        Measurement written =
                                new LoadDriver(updates, pace, roundPhases())
                                        .run(counting.with(latencies::reset, () -> {}));
                        Optional<String> problem = watchers.awaitChanges(updates.successes());
                        if (problem.isEmpty()
                                && (watchers.ends() > 0
                                        || watchers.changes() > count * updates.successes())) {
                            problem =
                                    Optional.of(
                                            "a watch has ended, or has had more events than writes");
                        }
                        var seen =
                                new Measurement(
                                        events.get(),
                                        written.seconds(),
                                        latencies.getIntervalHistogram(),
                                        written.failures(),
                                        written.firstFailure());
                        return problem.map(seen::withFailure).orElse(seen);
                    });
        }
    }

    private Turn patches(LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        ApiCaller client = closer.add(session.connectWithGzip(shape()));
        DeploymentPods pods =
                session.deploy(
                        client, line.number("--large-pods"), line.number("--pod-bytes"), closer);
        pods.startAll(client);
        var list = OutgoingRequest.protobufGet(pods.collection());
        var watchers =
                closer.add(
                        WatcherGroup.open(session, list, line.number("--patch-watchers"), _ -> {}));
        return largeWrites(
                GatewayScenario.PATCH,
                session,
                LoadSession.patches(client, pods),
                Optional.of(watchers));
    }

    /// The CPU time includes the requests in flight at the end, and the events that watchers
    /// receive after it. A server that lets its watchers fall behind would otherwise seem cheaper.
    private Turn largeWrites(
            GatewayScenario scenario,
            LoadSession session,
            ApiLoad writes,
            Optional<WatcherGroup> watchers)
            throws InterruptedException {
        results.report("%s: warm-up of %s".formatted(scenario.title(), session.name()));
        warmUp(session, writes, watchers, line.seconds("--warm-up"));
        return round -> {
            warmUp(session, writes, watchers, line.seconds("--ramp"));
            long endsBefore = watchers.map(WatcherGroup::ends).orElse(0L);
            long successesBefore = writes.successes();
            var meter = new ResourceMeter(session.server());
            meter.start();
            Measurement measured = driveUntilIdle(writes, watchers, line.seconds("--duration"));
            meter.stop();
            Map<Figure, Double> figures = meter.figures(writes.successes() - successesBefore);
            watchers.ifPresent(
                    all -> figures.put(Figure.ENDED_WATCHES, (double) all.ends() - endsBefore));
            session.addSample(scenario.title(), round, measured, figures);
        };
    }

    private void warmUp(
            LoadSession session, ApiLoad writes, Optional<WatcherGroup> watchers, Duration length)
            throws InterruptedException {
        if (length.isPositive()) {
            results.addFailures(
                    "warm-up of " + session.name(), driveUntilIdle(writes, watchers, length));
        }
    }

    private static Measurement driveUntilIdle(
            ApiLoad writes, Optional<WatcherGroup> watchers, Duration length)
            throws InterruptedException {
        Measurement measured = writes.drive(length);
        return watchers.isEmpty()
                ? measured
                : watchers.get()
                        .awaitChanges(writes.successes())
                        .map(measured::withFailure)
                        .orElse(measured);
    }

    /// Each measurement has a new server, and only one server runs at a time. A server that the run
    /// does not start is measured in the first round only.
    private void onNewServers(List<GatewayScenario> scenarios, List<ServerSource> servers)
            throws IOException, InterruptedException {
        if (line.seconds("--warm-up").isPositive()) {
            try (var closer = new Closer()) {
                LoadSession ceiling = openCeiling(closer);
                ApiCaller client = closer.add(ceiling.connectWithGzip(shape()));
                var pods =
                        DeploymentPods.single(ceiling.namespace(), 0, ReplicaSetPods.LARGE_BYTES);
                var _ = client.load(pods::create).drive(line.seconds("--warm-up"));
            }
        }
        for (int round = 1; round <= line.number("--rounds"); round++) {
            for (GatewayScenario scenario : scenarios) {
                results.report("%s: round %d".formatted(scenario.title(), round));
                for (ServerSource source : servers) {
                    if (round == 1 || !(source instanceof ServerSource.Running)) {
                        firstCreates(scenario, round, source);
                    }
                }
            }
        }
    }

    private void firstCreates(GatewayScenario scenario, int round, ServerSource source)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            ApiServer server = closer.add(source.open());
            results.addFigures("start", server.endpoint().name(), round, server.startFigures());
            Thread.sleep(line.seconds("--idle"));
            // With one connection, so that the server does little before the creates.
            var single = new LoadSession.Shape(shape().protocol(), 1, 1);
            LoadSession session = closer.add(LoadSession.open(server, single, results));
            ApiCaller client = closer.add(session.connectWithGzip(shape()));
            boolean small = scenario == GatewayScenario.FIRST_SMALL;
            int count = line.number(small ? "--small-pods" : "--large-pods");
            int bytes = small ? ReplicaSetPods.SMALL_BYTES : line.number("--pod-bytes");
            DeploymentPods pods = session.deploy(client, count, bytes, closer);
            session.measure(
                    scenario.title(), round, client.load(pods::create).times(count)::measure);
        }
    }

    /// Runs the scenario `cold`: pods are created and read and leases renewed from the moment at
    /// which the server is ready, and again after six steps of all three at once. The results have
    /// a scenario for each step, with its begin and end in seconds of load.
    ResultCollector cold(ServerSource source, Duration step)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            LoadSession ceiling = openCeiling(closer);
            var _ = ceiling.load(ceiling::create).drive(step.multipliedBy(3).dividedBy(4));
            var _ = ceiling.load(ceiling.mixed()).drive(step.multipliedBy(3).dividedBy(4));
        }
        results.report("cold: start");
        try (ApiServer server = source.open();
                var session = LoadSession.open(server, shape(), results)) {
            results.addFigures("start", session.name(), 1, server.startFigures());
            Duration begin = Duration.ZERO;
            for (String name :
                    List.of("create", "get", "lease", "mixed", "create", "get", "lease")) {
                ApiLoad load =
                        session.load(
                                switch (name) {
                                    case "create" -> session::create;
                                    case "get" -> session::read;
                                    case "lease" -> session::renew;
                                    default -> session.mixed();
                                });
                var phases =
                        new Phases(Duration.ZERO, step.multipliedBy(name.equals("mixed") ? 6 : 1));
                Duration end = begin.plus(phases.measure());
                String title = "%s, %d-%d s".formatted(name, begin.toSeconds(), end.toSeconds());
                results.report("cold: " + title);
                session.measure(title, 1, meter -> load.drive(phases, meter));
                begin = end;
            }
        }
        return results;
    }

    /// Starts a server that does nothing, for a warm-up of the driver, which would otherwise
    /// compile during the first measurement, on the processors of the server.
    private LoadSession openCeiling(Closer closer) throws IOException, InterruptedException {
        results.report("warm-up of the driver");
        ApiServer ceiling = closer.add(ApiCeiling.start(shape().protocol(), tempDirectory()));
        return closer.add(LoadSession.open(ceiling, shape(), results));
    }

    private LoadSession.Shape shape() {
        return LoadSession.Shape.of(line);
    }

    private Phases roundPhases() {
        return new Phases(line.seconds("--ramp"), line.seconds("--duration"));
    }
}
