package io.leme.bench.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.CustomKind;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.body.WidgetConfigurations;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.ApiLoad;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Sample;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Connections to an API server, a namespace, and the requests of the loads in it. All end with the
/// session. Its small pods are numbered in the order of their creation, across all loads.
final class LoadSession implements AutoCloseable {
    private static final int LEASES_PER_SLOT = 16;
    private static final int METADATA_BYTES = 2048;
    private static final double MEBIBYTE = 1 << 20;

    private final ApiServer server;
    private final BenchNamespace namespace;
    private final HttpProtocol protocol;
    private final ResultCollector results;
    private final DeploymentPods pods;
    private final AtomicLong created = new AtomicLong();
    private final AtomicLong generations = new AtomicLong();
    private final Map<String, String> leaseVersions = new ConcurrentHashMap<>();

    /// The pods that existed when the latest load was made.
    private volatile long existing;

    /// @param streams requests in flight on each connection
    record Shape(HttpProtocol protocol, int connections, int streams) {
        static Shape of(CommandLine line) {
            var shape =
                    new Shape(
                            HttpProtocol.of(line.text("--http")),
                            line.number("--connections"),
                            line.number("--streams"));
            if (shape.protocol == HttpProtocol.HTTP_1_1 && shape.streams > 1) {
                line.problem("--streams", "needs --http 2");
            }
            return shape;
        }

        ApiCaller connect(ApiEndpoint endpoint) throws IOException, InterruptedException {
            return endpoint.connect(protocol, connections, streams).reconnecting();
        }
    }

    interface MeteredLoad {
        Measurement run(Meter meter) throws InterruptedException;
    }

    private LoadSession(
            ApiServer server,
            BenchNamespace namespace,
            HttpProtocol protocol,
            ResultCollector results) {
        this.server = server;
        this.namespace = namespace;
        this.protocol = protocol;
        this.results = results;
        this.pods = DeploymentPods.web(namespace);
    }

    static LoadSession open(ApiServer server, Shape shape, ResultCollector results)
            throws IOException, InterruptedException {
        var namespace =
                Startup.run(closer ->
                        BenchNamespace.create(closer.add(shape.connect(server.endpoint()))));
        return new LoadSession(server, namespace, shape.protocol, results);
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
        return new Shape(protocol, connections, 1).connect(namespace.caller().endpoint());
    }

    /// Opens connections that ask for gzip, as client-go does. Only errors can be read from them,
    /// because those are too short to be compressed.
    ApiCaller connectWithGzip(Shape shape) throws IOException, InterruptedException {
        return shape.connect(namespace.caller().endpoint().with("accept-encoding", "gzip"));
    }

    /// @param requests any of this class; they read and update the pods that exist now
    ApiLoad load(ApiLoad.RequestSource requests) {
        existing = created.get();
        return new ApiLoad(namespace.caller(), requests).reading(METADATA_BYTES, this::noteLease);
    }

    OutgoingRequest create(int slot, long number) {
        return pods.createInJson(created.getAndIncrement());
    }

    OutgoingRequest read(int slot, long number) {
        return OutgoingRequest.get(pods.path(DeploymentPods.scattered(number, existing)));
    }

    OutgoingRequest update(int slot, long number) {
        return pods.replace(
                DeploymentPods.scattered(number, existing), generations.incrementAndGet());
    }

    /// Renews a lease as a kubelet does, with the resource version of the last response. Each lease
    /// belongs to one slot, so that its renewals don't overlap.
    OutgoingRequest renew(int slot, long number) {
        int slots = namespace.caller().slots();
        String name =
                ReplicaSetPods.nodeName((int) (number / slots % LEASES_PER_SLOT) * slots + slot);
        String version = leaseVersions.getOrDefault(name, "");
        byte[] lease = NodeBodies.lease(name, "", version).getBytes(UTF_8);
        return version.isEmpty()
                ? OutgoingRequest.of(HttpMethod.POST, namespace.leases(), lease)
                : OutgoingRequest.of(HttpMethod.PUT, namespace.leases() + "/" + name, lease);
    }

    private void noteLease(ApiResponse response) {
        ObjectHead object = ObjectHead.ofJson(response.text());
        if (object.name().startsWith("node-")) {
            leaseVersions.put(object.name(), object.version());
        }
    }

    /// Creates, reads and renews in turn.
    ApiLoad.RequestSource mixed() {
        List<ApiLoad.RequestSource> all = List.of(this::create, this::read, this::renew);
        return (slot, number) -> all.get((int) (number % all.size())).request(slot, number);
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

    /// Strategic merge patches of one condition in the status of running pods.
    static ApiLoad patches(ApiCaller client, DeploymentPods pods) {
        var patches = new AtomicLong();
        return client.load(_ -> {
            long number = patches.getAndIncrement();
            return pods.patchStatus(
                    DeploymentPods.scattered(number, pods.count()),
                    ReplicaSetPods.conditionPatch(number));
        });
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

    /// Deletes the namespace if the server outlives the run.
    @Override
    public void close() {
        try (var closer = new Closer()) {
            ApiCaller caller = closer.add(namespace.caller());
            cleanUpWith(
                    closer,
                    namespace.name(),
                    () -> {
                        deletePods(caller, pods, created.get());
                        namespace.delete();
                    });
        }
    }
}
