package io.leme.bench.gateway;

import static io.leme.testbed.body.DeploymentPods.scattered;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.CustomKind;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ProtobufBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.body.WidgetConfigurations;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.ApiLoad;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Sample;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Connections to an API server, a namespace, and the requests of the loads in it. Its small pods
/// are numbered in the order of their creation, across all loads.
final class LoadSession {
    private static final int LEASES_PER_SLOT = 16;
    private static final int METADATA_BYTES = 2048;
    private static final double MEBIBYTE = 1 << 20;

    private final ApiServer server;
    private final BenchNamespace namespace;
    private final Shape shape;
    private final ResultCollector results;
    private final DeploymentPods pods;
    private final AtomicLong created = new AtomicLong();
    private final AtomicLong generations = new AtomicLong();
    private final Map<String, String> leaseVersions = new ConcurrentHashMap<>();

    /// @param streams requests in flight on each connection
    record Shape(HttpProtocol protocol, int connections, int streams) {
        static Shape of(CommandLine line) {
            HttpProtocol protocol = HttpProtocol.of(line.text("--http"));
            BenchCommand.require(
                    protocol == HttpProtocol.HTTP_2 || line.number("--streams") <= 1,
                    "--streams above 1 needs --http 2");
            return new Shape(protocol, line.number("--connections"), line.number("--streams"));
        }
    }

    interface MeteredLoad {
        Measurement run(Meter meter) throws InterruptedException;
    }

    /// @param connections of the session itself
    /// @param closer closes them, and deletes the namespace if the server outlives the run
    LoadSession(
            ApiServer server, Shape shape, int connections, ResultCollector results, Closer closer)
            throws IOException, InterruptedException {
        ApiCaller caller = server.endpoint().connect(shape.protocol, connections, shape.streams);
        this.server = server;
        this.shape = shape;
        this.results = results;
        this.namespace = BenchNamespace.create(closer.add(caller.reconnecting()));
        this.pods = DeploymentPods.web(namespace);
        cleanUpWith(closer, namespace.name(), namespace::delete);
        cleanUpWith(closer, "pods", () -> deletePods(caller, pods, created.get()));
    }

    /// Of the server, in the results.
    String name() {
        return namespace.caller().endpoint().name();
    }

    ApiServer server() {
        return server;
    }

    BenchNamespace namespace() {
        return namespace;
    }

    DeploymentPods pods() {
        return pods;
    }

    /// Opens more connections, with one request in flight on each.
    ApiCaller connect(int connections) throws IOException, InterruptedException {
        return server.endpoint().connect(shape.protocol, connections, 1).reconnecting();
    }

    /// Opens connections that ask for gzip, as client-go does. Only errors can be read from them,
    /// because those are too short to be compressed.
    ApiCaller connectWithGzip() throws IOException, InterruptedException {
        ApiEndpoint endpoint = server.endpoint().with("accept-encoding", "gzip");
        return endpoint.connect(shape.protocol, shape.connections, shape.streams).reconnecting();
    }

    /// A load of JSON, which reads and updates only the pods that exist now.
    ///
    /// @param kind `create`, `get`, `update`, `lease`, or `mixed` for all but `update` in turn
    ApiLoad load(String kind) {
        List<String> kinds =
                kind.equals("mixed") ? List.of("create", "get", "lease") : List.of(kind);
        long existing = created.get();
        var load =
                new ApiLoad(
                        namespace.caller(),
                        (slot, i) ->
                                switch (kinds.get((int) (i % kinds.size()))) {
                                    case "create" -> pods.createInJson(created.getAndIncrement());
                                    case "get" ->
                                            OutgoingRequest.get(pods.path(scattered(i, existing)));
                                    case "update" ->
                                            pods.replace(
                                                    scattered(i, existing),
                                                    generations.incrementAndGet());
                                    default -> renew(slot, i, false);
                                });
        return load.reading(METADATA_BYTES, json -> noteLease(ObjectHead.ofJson(json.text())));
    }

    /// Like the load `lease`, in protobuf and with one lease for each slot.
    ApiLoad protobufRenewals() {
        var load = new ApiLoad(namespace.caller(), (slot, _) -> renew(slot, 0, true));
        return load.reading(METADATA_BYTES, response -> noteLease(response.head()));
    }

    /// Renews a lease as a kubelet does, with the resource version of the last response. Each lease
    /// belongs to one slot, so that its renewals don't overlap.
    private OutgoingRequest renew(int slot, long number, boolean protobuf) {
        int slots = namespace.caller().slots();
        int lease = (int) (number / slots % LEASES_PER_SLOT) * slots + slot;
        String name = ReplicaSetPods.nodeName(lease);
        String version = leaseVersions.getOrDefault(name, "");
        OutgoingRequest write = NodeBodies.writeLease(namespace.leases(), name, "", version);
        return protobuf ? ProtobufBodies.of(write) : write;
    }

    private void noteLease(ObjectHead object) {
        if (object.name().startsWith("node-")) {
            leaseVersions.put(object.name(), object.version());
        }
    }

    /// Creates the owners of other pods.
    ///
    /// @param closer deletes the pods if the server outlives the run
    DeploymentPods deploy(ApiCaller client, int count, int podBytes, Closer closer)
            throws IOException, InterruptedException {
        var deployed = DeploymentPods.prepare(namespace, count, podBytes);
        cleanUpWith(closer, "pods", () -> deletePods(client, deployed, count));
        return deployed;
    }

    /// Creates custom objects, and returns server-side applies of their whole configurations, with
    /// one field changed. The group is named after the namespace, so that runs don't share it.
    ///
    /// @param closer deletes the definition if the server outlives the run
    ApiLoad applies(ApiCaller client, int objects, Closer closer)
            throws IOException, InterruptedException {
        var widgets = new WidgetConfigurations(namespace.name() + ".example.com", objects);
        CustomKind kind = widgets.kind();
        namespace.caller().call(kind.define(), 201);
        cleanUpWith(closer, "the kind " + kind.group(), () -> kind.delete(namespace.caller()));
        kind.awaitServed(namespace.caller());
        var applies = new AtomicLong();
        ApiLoad load = client.load(_ -> widgets.apply(namespace, applies.getAndIncrement()));
        load.times(objects).require("first applies");
        return load;
    }

    /// Measures a [#load] in a closed loop.
    void drive(String scenario, int round, String kind, Phases phases) throws InterruptedException {
        measure(scenario, round, meter -> load(kind).drive(phases, meter));
    }

    /// Runs a load, and adds its sample to the results.
    void measure(String scenario, int round, MeteredLoad load) throws InterruptedException {
        var meter = new ResourceMeter(server);
        Measurement measured = load.run(meter);
        addSample(scenario, round, measured, meter.figures(measured.operations()));
    }

    /// @param figures receives the rate, the latencies and the memory of the server
    void addSample(String scenario, int round, Measurement measured, Map<Figure, Double> figures) {
        figures.putAll(Figure.of(measured));
        server.residentBytes()
                .findFirst()
                .ifPresent(bytes -> {
                    figures.put(Figure.GATEWAY_MEMORY, bytes / MEBIBYTE);
                    figures.put(Figure.TOTAL_MEMORY, server.residentBytes().sum() / MEBIBYTE);
                });
        results.add(new Sample(scenario, name(), round, figures, measured));
        results.addFailures(scenario, measured);
    }

    /// The memory of the store is that of its largest member.
    void measureMemory(String scenario) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        OptionalLong gateway = server.residentBytes().findFirst();
        OptionalLong store = server.residentBytes().skip(1).max();
        gateway.ifPresent(bytes -> figures.put(Figure.GATEWAY_MEMORY, bytes / MEBIBYTE));
        store.ifPresent(bytes -> figures.put(Figure.STORE_MEMORY, bytes / MEBIBYTE));
        long live = server instanceof LocalApiServer local ? local.liveHeapBytes() : -1;
        if (live >= 0) {
            figures.put(Figure.HEAP, live / MEBIBYTE);
        }
        results.addFigures(scenario, name(), 1, figures);
    }

    private void deletePods(ApiCaller client, DeploymentPods deleted, long count)
            throws InterruptedException {
        results.addFailures(
                "deleting pods", client.load(deleted::delete).times(count).measure(Meter.NONE));
    }

    private void cleanUpWith(Closer closer, String what, ResultCollector.Step deletion) {
        if (server.outlivesRun()) {
            closer.add(what, () -> results.attempt("deleting " + what, deletion));
        }
    }
}
