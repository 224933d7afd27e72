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
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.MeasurementWindow;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Measures the scenarios of one group. The servers take turns in each round.
record GatewayRun(CommandLine line, ResultCollector results) implements BenchCommand {
    private static final int CONFIG_MAPS = 100;
    private static final double MEGABYTE = 1e6;

    /// A scenario that is prepared on one server.
    private interface Turn {
        void measure(int round) throws IOException, InterruptedException;
    }

    /// @throws IOException if a server can't be started or reached, or refuses the objects
    void measure(List<GatewayScenario> scenarios, List<ServerSource> servers)
            throws IOException, InterruptedException {
        Group group = scenarios.getFirst().group();
        if (group == Group.FIRST_CREATES) {
            onNewServers(scenarios, servers);
            return;
        }
        try (var closer = new Closer()) {
            List<LoadSession> sessions = new ArrayList<>();
            for (ServerSource source : servers) {
                sessions.add(open(closer.add(source.open()), closer));
            }
            if (group == Group.SMALL_OBJECTS) {
                for (LoadSession session : sessions) {
                    createPods(session, scenarios.contains(GatewayScenario.CREATE));
                }
            }
            for (GatewayScenario scenario : scenarios) {
                takeTurns(scenario, sessions);
            }
        }
    }

    private void takeTurns(GatewayScenario scenario, List<LoadSession> sessions)
            throws IOException, InterruptedException {
        int rounds = scenario == GatewayScenario.MEMORY ? 1 : line.number("--rounds");
        try (var closer = new Closer()) {
            Map<String, Turn> turns = new LinkedHashMap<>();
            for (LoadSession session :
                    scenario == GatewayScenario.CREATE ? List.<LoadSession>of() : sessions) {
                turns.put(session.name(), prepare(scenario, session, closer));
            }
            for (int round = 1; round <= rounds; round++) {
                for (var turn : turns.entrySet()) {
                    results.report(scenario + ": round " + round + " of " + turn.getKey());
                    turn.getValue().measure(round);
                }
            }
        }
    }

    private Turn prepare(GatewayScenario scenario, LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        String title = scenario.toString();
        return switch (scenario) {
            case COLD, FIRST_SMALL, FIRST_LARGE, CREATE -> throw new IllegalStateException(title);
            case MEMORY -> _ -> session.measureMemory(title);
            case GET, UPDATE, LEASE -> round -> session.drive(title, round, title, roundPhases());
            case LIST -> round -> list(session, round);
            case WATCH -> round -> watch(session, round);
            case PATCH -> patches(session, closer);
            case APPLY -> {
                ApiCaller client = closer.add(session.connectWithGzip());
                ApiLoad applies = session.applies(client, line.number("--custom-objects"), closer);
                yield largeWrites(title, session, applies, new NamespaceWatchers());
            }
        };
    }

    /// The warm-up renews leases, which use all code of a request, so that the JVMs compile it.
    private void createPods(LoadSession session, boolean measured) throws InterruptedException {
        results.report("warm-up");
        warmUp(session.load("lease"), new NamespaceWatchers(), "--warm-up");
        results.report("create: %,d pods".formatted(line.number("--pods")));
        FixedCountRun creates = session.load("create").times(line.number("--pods"));
        if (measured) {
            session.measure("create", 1, creates::measure);
        } else {
            results.addFailures("create", creates.measure(Meter.NONE));
        }
    }

    /// One client lists without pause.
    private void list(LoadSession session, int round) throws IOException, InterruptedException {
        try (ApiCaller lister = session.connect(1)) {
            ApiLoad load = lister.load(_ -> OutgoingRequest.get(session.pods().collection()));
            var meter = new ResourceMeter(session.server());
            LongSupplier bytes = meter.growthOf(load::receivedBytes);
            Measurement measured = load.drive(roundPhases(), meter);
            Map<Figure, Double> figures = meter.figures(measured.operations());
            figures.put(Figure.BYTES, bytes.getAsLong() / MEGABYTE / measured.seconds());
            session.addSample("list", round, measured, figures);
        }
    }

    /// Updates config maps at a fixed rate. An operation is one event at one watcher, and its
    /// latency counts from the sending of the update. Every watcher must receive every update.
    private void watch(LoadSession session, int round) throws IOException, InterruptedException {
        BenchNamespace maps = session.namespace();
        ApiCaller writer = maps.caller();
        for (int map = 0; map < CONFIG_MAPS; map++) {
            writer.call(maps.writeConfigMap(HttpMethod.POST, map), 201, 409);
        }
        ApiLoad updates = writer.load(i -> maps.writeConfigMap(HttpMethod.PUT, i % CONFIG_MAPS));
        var pace = new Pace.OpenLoop(line.decimal("--watched-writes"), writer.slots());
        var list = OutgoingRequest.get(maps.path("configmaps"));
        var latencies = new MeasurementWindow();
        Consumer<ObjectHead> timer =
                event -> latencies.succeeded(BenchNamespace.sentNanos(event), System.nanoTime());
        int count = line.number("--watchers");
        try (var watchers = NamespaceWatchers.open(session, list, count, timer)) {
            var meter = new ResourceMeter(session.server());
            LongSupplier events = meter.growthOf(watchers::changes);
            // Endless, because the events that arrive after the last write count too.
            latencies.open(new Phases(line.seconds("--ramp"), Phases.ENDLESS.measure()));
            Measurement sent = new LoadDriver(updates, pace, roundPhases()).run(meter);
            sent = watchers.awaitChanges(updates.successes()).map(sent::withFailure).orElse(sent);
            if (watchers.ends() > 0 || watchers.changes() > count * updates.successes()) {
                sent = sent.withFailure("a watch has ended, or has had more events than writes");
            }
            Measurement seen = sent.with(events.getAsLong(), latencies.result().latencyNanos());
            session.addSample("watch", round, seen, meter.figures(seen.operations()));
        }
    }

    private Turn patches(LoadSession session, Closer closer)
            throws IOException, InterruptedException {
        ApiCaller client = closer.add(session.connectWithGzip());
        int bytes = line.number("--pod-bytes");
        DeploymentPods pods = session.deploy(client, line.number("--large-pods"), bytes, closer);
        pods.startAll(client);
        var list = OutgoingRequest.protobufGet(pods.collection());
        var watchers =
                NamespaceWatchers.open(session, list, line.number("--patch-watchers"), _ -> {});
        return largeWrites("patch", session, pods.probes(client), closer.add(watchers));
    }

    /// The CPU time includes the requests in flight at the end, and the events that watchers
    /// receive after it. A server that lets its watchers fall behind would otherwise seem cheaper.
    private Turn largeWrites(
            String title, LoadSession session, ApiLoad load, NamespaceWatchers watchers)
            throws InterruptedException {
        results.report(title + ": warm-up of " + session.name());
        warmUp(load, watchers, "--warm-up");
        return round -> {
            warmUp(load, watchers, "--ramp");
            var meter = new ResourceMeter(session.server());
            LongSupplier writes = meter.growthOf(load::successes);
            LongSupplier ends = meter.growthOf(watchers::ends);
            meter.start();
            Measurement measured = driveUntilIdle(load, watchers, "--duration");
            meter.stop();
            Map<Figure, Double> figures = meter.figures(writes.getAsLong());
            if (title.equals("patch")) {
                figures.put(Figure.ENDED_WATCHES, (double) ends.getAsLong());
            }
            session.addSample(title, round, measured, figures);
        };
    }

    private void warmUp(ApiLoad load, NamespaceWatchers watchers, String flag)
            throws InterruptedException {
        if (seconds(flag) > 0) {
            results.addFailures("warm-up", driveUntilIdle(load, watchers, flag));
        }
    }

    /// @param flag has the length of the load
    private Measurement driveUntilIdle(ApiLoad load, NamespaceWatchers watchers, String flag)
            throws InterruptedException {
        Measurement measured = load.drive(line.seconds(flag));
        return watchers.awaitChanges(load.successes()).map(measured::withFailure).orElse(measured);
    }

    /// Each measurement has a new server, and only one server runs at a time. A server that the run
    /// does not start is measured in the first round only.
    private void onNewServers(List<GatewayScenario> scenarios, List<ServerSource> servers)
            throws IOException, InterruptedException {
        if (seconds("--warm-up") > 0) {
            try (var closer = new Closer()) {
                LoadSession ceiling = openCeiling(closer);
                ApiCaller client = closer.add(ceiling.connectWithGzip());
                DeploymentPods pods = ceiling.deploy(client, 1, ReplicaSetPods.LARGE_BYTES, closer);
                var _ = client.load(pods::create).drive(line.seconds("--warm-up"));
            }
        }
        for (int round = 1; round <= line.number("--rounds"); round++) {
            for (GatewayScenario scenario : scenarios) {
                results.report("%s: round %d".formatted(scenario, round));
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
            var session = new LoadSession(server, LoadSession.Shape.of(line), 1, results, closer);
            ApiCaller client = closer.add(session.connectWithGzip());
            boolean small = scenario == GatewayScenario.FIRST_SMALL;
            int count = line.number(small ? "--small-pods" : "--large-pods");
            int bytes = small ? ReplicaSetPods.SMALL_BYTES : line.number("--pod-bytes");
            ApiLoad creates = client.load(session.deploy(client, count, bytes, closer)::create);
            session.measure(scenario.toString(), round, creates.times(count)::measure);
        }
    }

    /// Runs the scenario `cold`: pods are created and read and leases renewed from the moment at
    /// which the server is ready, and again after six steps of all three at once. The results have
    /// a scenario for each step, with its begin and end in seconds of load.
    void cold(ServerSource source, Duration step) throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            LoadSession ceiling = openCeiling(closer);
            for (String kind : List.of("create", "mixed")) {
                var _ = ceiling.load(kind).drive(step.multipliedBy(3).dividedBy(4));
            }
        }
        results.report("cold: start");
        try (var closer = new Closer()) {
            LoadSession session = open(closer.add(source.open()), closer);
            results.addFigures("start", session.name(), 1, session.server().startFigures());
            Duration end = Duration.ZERO;
            for (String kind :
                    List.of("create", "get", "lease", "mixed", "create", "get", "lease")) {
                Duration length = step.multipliedBy(kind.equals("mixed") ? 6 : 1);
                long begin = end.toSeconds();
                end = end.plus(length);
                String title = "%s, %d-%d s".formatted(kind, begin, end.toSeconds());
                results.report("cold: " + title);
                session.drive(title, 1, kind, Phases.of(length));
            }
        }
    }

    /// Starts a server that does nothing, for a warm-up of the driver, which would otherwise
    /// compile during the first measurement, on the processors of the server.
    private LoadSession openCeiling(Closer closer) throws IOException, InterruptedException {
        results.report("warm-up of the driver");
        HttpProtocol protocol = LoadSession.Shape.of(line).protocol();
        return open(ApiCeiling.start(protocol, tempDirectory(), closer), closer);
    }

    private LoadSession open(ApiServer server, Closer closer)
            throws IOException, InterruptedException {
        var shape = LoadSession.Shape.of(line);
        return new LoadSession(server, shape, shape.connections(), results, closer);
    }

    private Phases roundPhases() {
        return new Phases(line.seconds("--ramp"), line.seconds("--duration"));
    }
}
