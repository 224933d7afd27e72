package io.leme.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informers;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// An API with validation and the standard roles on a store in the heap, for tests of components.
/// Time stands still until a test advances it.
///
/// A test starts the components that it needs with [#run], and plays the others itself. Each method
/// that writes returns when the components have nothing left to do. Objects are written in YAML,
/// and are in the namespace `default` unless they name another.
public abstract class ClusterFixture {

    /// The newest release, without aggregated servers and without CEL.
    private static final GatewayFacilities GATEWAY =
            new GatewayFacilities(
                    Features.STANDARD,
                    AggregatedApis.NONE,
                    (_, _, _) -> {
                        throw ApiErrors.internal("there is no evaluator for CEL");
                    });

    public static final Instant START = Instant.parse("2026-11-23T01:02:03Z");

    private static final KindSchemas SCHEMAS = new KindSchemas(ProtobufSchemas.load());
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Duration SETTLE_BOUND = Duration.ofMinutes(4);
    private static final User ADMIN = User.authenticated("admin", "", List.of(User.MASTERS));

    private volatile Instant wallTime = START;
    private volatile Duration clockError = Duration.ZERO;
    private volatile Consumer<ApiRequest> interceptor = _ -> {};
    private final List<ControllerContext> components = new ArrayList<>();
    private final List<Resource> added = new ArrayList<>();
    private final HeapKeySpace keys = new HeapKeySpace();
    private final Map<String, String> keyPrefixes = new ConcurrentHashMap<>();

    protected final ClusterClock clock =
            new ClusterClock(
                    () -> wallTime.plus(clockError), () -> START.until(wallTime).toNanos());

    private final ResourceCatalog stored =
            BuiltInKinds.serve(
                            new ResourceDependencies(
                                    SCHEMAS, new AdmissionChain(List.of()), clock, new Random(7)),
                            type -> {
                                keyPrefixes.put(type.kind().kind(), type.keyPrefix());
                                return new KeyObjectStore(keys, type, System::nanoTime);
                            },
                            ServiceNetwork.STANDARD,
                            Map.of())
                    .catalog();
    private volatile ResourceCatalog catalog = stored;
    protected final MemoryBudget memory = new MemoryBudget(1L << 30, System::nanoTime);
    private final ServedApi api =
            new ServedApi(() -> catalog, StandardRoles.authorizer(), SCHEMAS, memory);
    private final Informers informers = new Informers(api.open(ADMIN, ""), memory::addResident);

    protected final ControllerContext.Shared shared =
            new ControllerContext.Shared(this::open, informers, clock, new Random(7), GATEWAY);

    /// A client that may do everything. Unlike the methods here, it does not wait for components.
    protected final ApiClient admin =
            new ControllerContext(
                            new ControllerContext.Shared(
                                    api, informers, clock, new Random(7), GATEWAY),
                            "test")
                    .client(ADMIN);

    @BeforeEach
    final void createSystemObjects() {
        new SystemObjectsBootstrap(stored).run();
    }

    @AfterEach
    final void stopAll() {
        components.forEach(ControllerContext::close);
        informers.close();
    }

    /// Starts a component. Closing its context and running it again is a restart.
    protected ControllerContext run(Consumer<ControllerContext> component) {
        return run(GATEWAY, component);
    }

    /// Starts a component with the given feature gates, aggregated APIs and device selectors.
    protected ControllerContext run(
            GatewayFacilities gateway, Consumer<ControllerContext> component) {
        var parts =
                new ControllerContext.Shared(
                        this::open, informers, clock, shared.random(), gateway);
        var context = new ControllerContext(parts, "kube-controller-manager");
        components.add(context);
        component.accept(context);
        try {
            context.start();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        settle();
        return context;
    }

    /// Serves more resources.
    protected void serve(List<Resource> resources) {
        added.addAll(resources);
        catalog =
                new ResourceCatalog(Stream.concat(stored.all().stream(), added.stream()).toList());
    }

    /// Shows each request of a component to `check` before it is sent; an exception is its answer.
    protected void intercept(Consumer<ApiRequest> check) {
        interceptor = check;
    }

    /// Answers some requests of components with 503, until the next call of [#intercept].
    protected void failRequests(String message, Predicate<ApiRequest> selected) {
        intercept(request -> {
            if (selected.test(request)) {
                throw ApiErrors.serviceUnavailable(message);
            }
        });
    }

    /// Collects the requests of components, until the next call of [#intercept].
    protected List<ApiRequest> recordRequests() {
        List<ApiRequest> requests = new CopyOnWriteArrayList<>();
        intercept(requests::add);
        return requests;
    }

    /// Waits until the components have nothing left to do at the present time.
    protected void settle() {
        long deadline = System.nanoTime() + SETTLE_BOUND.toNanos();
        do {
            assertThat(System.nanoTime() - deadline).as("the components stay busy").isNegative();
            try {
                informers.awaitWrites();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            clock.runDueTimers();
            while (!clock.isIdle() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(200_000);
            }
        } while (!clock.isIdle() || !clock.untilNextTimer(SETTLE_BOUND).isPositive());
    }

    /// Moves all clocks ahead, from timer to timer.
    protected void advance(Duration time) {
        Instant end = wallTime.plus(time);
        settle();
        while (wallTime.isBefore(end)) {
            wallTime = wallTime.plus(clock.untilNextTimer(Duration.between(wallTime, end)));
            settle();
        }
    }

    /// Sets the time of day ahead or back. No monotonic time passes.
    protected void stepTimeOfDay(Duration step) {
        Duration before = clockError;
        clockError = before.plus(step);
        settle();
    }

    protected void advanceSeconds(long seconds) {
        advance(Duration.ofSeconds(seconds));
    }

    /// @return the object as it was created
    protected KubeObject create(ApiKind kind, String yaml) {
        ObjectNode object = yaml(yaml);
        if (ObjectMeta.of(object).namespace().isEmpty()) {
            ObjectMeta.of(object).set("namespace", key(kind, "any").namespace());
        }
        KubeObject created = admin.create(kind, object);
        settle();
        return created;
    }

    /// Applies a strategic merge patch.
    ///
    /// @param name `NAME` or `NAMESPACE/NAME`, as in all methods here
    protected void patch(ApiKind kind, String name, String yaml) {
        admin.patch(get(kind, name), "", yaml(yaml));
        settle();
    }

    /// @param yaml a strategic merge patch of the status, without the key `status`
    protected void patchStatus(ApiKind kind, String name, String yaml) {
        admin.patch(
                get(kind, name),
                "status",
                JsonNodeFactory.instance.objectNode().set("status", yaml(yaml)));
        settle();
    }

    /// Deletes an object. No garbage collector runs, and a pod on a node only becomes terminating.
    protected void delete(ApiKind kind, String name) {
        admin.delete(get(kind, name));
        settle();
    }

    /// Overwrites the stored value of an object with one that can't be decoded.
    ///
    /// @return writes the value back
    protected Runnable damage(ApiKind kind, String name) {
        String key = keyPrefixes.get(kind.kind()) + key(kind, name).path();
        byte[] value = keys.read(key).first().orElseThrow().value().clone();
        overwrite(key, new byte[] {1, 2, 3});
        return () -> overwrite(key, value);
    }

    private void overwrite(String key, byte[] value) {
        keys.put(key, value, keys.read(key).first().orElseThrow().modRevision());
        new ControllerContext(shared, "test").listAgain();
        settle();
    }

    protected Optional<KubeObject> find(ApiKind kind, String name) {
        return admin.find(kind, key(kind, name));
    }

    protected KubeObject get(ApiKind kind, String name) {
        return find(kind, name)
                .orElseThrow(() -> new AssertionError("no " + kind.kind() + " " + name));
    }

    /// Of all namespaces, sorted by namespace and name.
    protected List<KubeObject> list(ApiKind kind) {
        return admin.list(kind, "", LabelSelector.EVERYTHING);
    }

    protected List<String> names(ApiKind kind) {
        return list(kind).stream().map(KubeObject::name).toList();
    }

    protected List<String> names(ApiKind kind, Predicate<KubeObject> selected) {
        return list(kind).stream().filter(selected).map(KubeObject::name).toList();
    }

    /// The events about objects of this name, as `REASON: MESSAGE`, in the order of their writes.
    protected List<String> events(String name) {
        return list(ApiKind.EVENT).stream()
                .sorted(Comparator.comparingLong(KubeObject::resourceVersion))
                .map(KubeObject::tree)
                .filter(event -> event.at("/involvedObject/name").asText().equals(name))
                .map(event -> event.path("reason").asText() + ": " + event.path("message").asText())
                .toList();
    }

    /// Plays the kubelet: the pod runs, and is ready or not since now.
    protected void setReady(String pod, boolean ready) {
        patchStatus(
                ApiKind.POD,
                pod,
                """
                phase: Running
                conditions: [{type: Ready, status: '%s', lastTransitionTime: '%s'}]
                """
                        .formatted(
                                ready ? "True" : "False", KubernetesTime.seconds(clock.instant())));
    }

    /// Makes all pods ready, also those that are created meanwhile.
    protected void makeAllReady() {
        for (int i = 0; i < 20; i++) {
            Optional<KubeObject> next =
                    list(ApiKind.POD).stream().filter(pod -> !pod.asPod().isReady()).findFirst();
            if (next.isEmpty()) {
                return;
            }
            setReady(next.get().name(), true);
        }
        throw new AssertionError("pods keep being created");
    }

    /// Deletes a pod at once, as a kubelet does after its containers have stopped.
    protected void removePod(String name) {
        admin.deleteNow(get(ApiKind.POD, name));
        settle();
    }

    /// Plays the scheduler.
    protected void bind(String pod, String node) {
        ObjectNode binding =
                yaml(
                        "{metadata: {name: '%s'}, target: {name: '%s'}}"
                                .formatted(get(ApiKind.POD, pod).name(), node));
        admin.send(new ApiRequest.Post(ApiKind.POD, key(ApiKind.POD, pod), "binding", binding));
        // A binding's response has no resource version to wait for, that of a patch does.
        patch(ApiKind.POD, pod, "{}");
    }

    protected static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YAML.readTree(text);
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    private NamespacedName key(ApiKind kind, String name) {
        int slash = name.indexOf('/');
        boolean namespaced =
                catalog.find(
                                new GroupVersionResource(
                                        kind.group(), kind.version(), kind.resource()))
                        .orElseThrow()
                        .definition()
                        .namespaced();
        return new NamespacedName(
                slash >= 0 ? name.substring(0, slash) : namespaced ? "default" : "",
                name.substring(slash + 1));
    }

    private ApiTransport open(User user, String fieldManager) {
        return new InterceptedTransport(
                api.open(user, fieldManager), request -> interceptor.accept(request));
    }
}
