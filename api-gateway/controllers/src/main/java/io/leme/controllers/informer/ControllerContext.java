package io.leme.controllers.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.lifecycle.Closer;
import io.leme.controllers.config.GatewayFacilities;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// The dependencies of a component, and the work that ends with it. A component is the controller
/// manager, the scheduler, or the simulated nodes. It is built anew each time that it takes over.
///
/// Threads: one builds the component and calls [#start]; any may use and close it.
public final class ControllerContext implements AutoCloseable {
    private final Shared shared;
    private final String component;
    private final BooleanSupplier expired;
    private final EventSink events;
    private final List<Controller> controllers = new CopyOnWriteArrayList<>();
    private final List<Runnable> subscriptions = new ArrayList<>();
    private final Closer closer = new Closer();
    private volatile Optional<WriteRate> writeRate = Optional.empty();

    /// The dependencies that all components of a process share.
    ///
    /// @param random thread-safe
    public record Shared(
            ApiTransport.Factory transports,
            Informers informers,
            ClusterClock clock,
            RandomGenerator random,
            GatewayFacilities gateway) {}

    /// @param component such as `kube-scheduler`; the field manager of its writes
    public ControllerContext(Shared shared, String component) {
        this(shared, component, () -> false);
    }

    private ControllerContext(Shared shared, String component, BooleanSupplier expired) {
        this.expired = expired;
        this.shared = shared;
        this.component = component;
        this.events = new EventSink(shared.clock(), shared.random(), shared.informers().pause());
    }

    /// The context of another component with the same dependencies. The caller closes it.
    public ControllerContext newComponent(String name) {
        return newComponent(name, expired);
    }

    /// @param isOver once it is true, the component and those made from it count as stopped
    public ControllerContext newComponent(String name, BooleanSupplier isOver) {
        return new ControllerContext(shared, name, isOver);
    }

    /// Limits the writes of each client that this component makes from now on. Other components,
    /// such as that of the leader election, are not affected.
    public void limitWrites(WriteRate rate) {
        writeRate = Optional.of(rate);
    }

    /// A client under a service account of `kube-system`, such as `job-controller`. Kubernetes has
    /// a role for each of its controllers.
    public ApiClient clientOf(String serviceAccount) {
        return client(
                User.authenticated(
                        "system:serviceaccount:kube-system:" + serviceAccount,
                        "",
                        List.of("system:serviceaccounts", "system:serviceaccounts:kube-system")));
    }

    /// A client with all rights, for a component for which Kubernetes has no role.
    public ApiClient administrator(String name) {
        return client(User.authenticated(name, "", List.of(User.MASTERS)));
    }

    public ApiClient client(User user) {
        return new ApiClient(
                new ComponentTransport(
                        shared.transports().open(user, component),
                        shared.informers(),
                        this::isStopped,
                        newLimiter(),
                        newLimiter()));
    }

    private Optional<WriteRate.Limiter> newLimiter() {
        return writeRate.map(rate -> new WriteRate.Limiter(rate, clock().unscaledTimers()));
    }

    /// The shared informer of a kind. One that is asked for before [#start] is filled by then.
    public Informer informer(ApiKind kind) {
        return shared.informers().of(kind);
    }

    public List<Informer> informers(ApiKind... kinds) {
        return Stream.of(kinds).map(this::informer).toList();
    }

    /// The informers of the built-in kinds that have a scale subresource.
    public List<Informer> scalableWorkloads() {
        return informers(
                ApiKind.DEPLOYMENT,
                ApiKind.REPLICA_SET,
                ApiKind.STATEFUL_SET,
                ApiKind.REPLICATION_CONTROLLER);
    }

    /// From [#start] on, reports the objects of the informer as added, and then all changes.
    ///
    /// @param listener may read informers and enqueue keys, and must not block
    public void listen(Informer informer, Consumer<InformerEvent> listener) {
        subscriptions.add(() -> subscribe(informer, listener));
    }

    /// Like [#listen], for a sync that is the first to need a kind. It returns when the informer is
    /// filled. The kind must be served, because all components wait for all informers.
    public Informer follow(ApiKind kind, Consumer<InformerEvent> listener) {
        Informer informer = informer(kind);
        if (!tryAwaitWrites()) {
            throw ApiErrors.serviceUnavailable("the component has stopped");
        }
        subscribe(informer, listener);
        return informer;
    }

    private void subscribe(Informer informer, Consumer<InformerEvent> listener) {
        informer.addListener(listener);
        onStop(() -> informer.removeListener(listener));
    }

    /// A controller that works from [#start] on.
    ///
    /// @param workers how many keys are synced at once. More are while these hang, unless it is 1.
    public Controller controller(String name, int workers, Consumer<NamespacedName> sync) {
        var controller = new Controller(name, workers, this, sync);
        controllers.add(controller);
        return controller;
    }

    /// @param source the component in the events, such as `job-controller`
    public EventRecorder events(ApiClient client, String source) {
        return new EventRecorder(events, client, source, "");
    }

    public GatewayFacilities gateway() {
        return shared.gateway();
    }

    public ClusterClock clock() {
        return shared.clock();
    }

    /// Cluster time, for timestamps. It may be set ahead or back.
    public Instant now() {
        return shared.clock().instant();
    }

    public Instant wallTime() {
        return shared.clock().wallClock().instant();
    }

    /// For durations. A simulation's time scale speeds it up.
    public MonotonicTime monotonic() {
        return shared.clock().timers().now();
    }

    /// For durations in which another program has to act.
    public MonotonicTime unscaledMonotonic() {
        return shared.clock().unscaledTimers().now();
    }

    /// Thread-safe.
    public RandomGenerator random() {
        return shared.random();
    }

    /// Waits until the informers have reported all writes made before this call. A controller does
    /// so after each sync.
    public void awaitWrites() throws InterruptedException {
        shared.informers().awaitWrites();
    }

    /// Makes [#awaitWrites] also wait for what other processes have written until now.
    public void listAgain() {
        shared.informers().listAgain();
    }

    /// Like [#awaitWrites], but returns false if the thread is interrupted, and leaves it so.
    public boolean tryAwaitWrites() {
        try {
            awaitWrites();
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Registers what ends with the component.
    public void onStop(Runnable action) {
        closer.add(component, action::run);
    }

    /// From [#start] on, runs an action at the end of each reset of the cluster, when the informers
    /// show the restored objects and no sync runs. It drops what the component remembers beside the
    /// objects, and may enqueue keys. It must not block, and its cost must not follow the number of
    /// pods.
    public void onReset(Runnable action) {
        subscriptions.add(() -> onStop(pause().atEnd(action)));
    }

    /// From [#start] on, tells the key of each object that a reset of the cluster changes.
    public void onRestored(Informer informer, Consumer<NamespacedName> action) {
        listen(
                informer,
                change -> {
                    if (pause().isOn()) {
                        action.accept(change.object().key());
                    }
                });
    }

    ComponentPause pause() {
        return shared.informers().pause();
    }

    public boolean isStopped() {
        return closer.isClosed() || expired.getAsBoolean();
    }

    /// Waits until the informers are filled, then calls the listeners and starts the controllers.
    public void start() throws InterruptedException {
        awaitWrites();
        onReset(events::forget);
        onReset(() -> controllers.forEach(Controller::reset));
        subscriptions.forEach(Runnable::run);
        controllers.forEach(Controller::start);
    }

    /// Builds and starts the component, or closes it if that fails. Another thread may close it
    /// meanwhile.
    public void run(Consumer<ControllerContext> builder) {
        boolean started = false;
        try {
            builder.accept(this);
            start();
            started = true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (!started || isStopped()) {
                close();
            }
        }
    }

    /// From now on all requests of the component fail.
    @Override
    public void close() {
        closer.close();
        controllers.forEach(Controller::close);
        events.close();
    }

    /// The transport of a component: it tells the informers of its writes, and refuses all requests
    /// once the component has stopped or paused, so that a sync that is under way can't write any
    /// more.
    record ComponentTransport(
            ApiTransport next,
            Informers informers,
            BooleanSupplier stopped,
            Optional<WriteRate.Limiter> writes,
            Optional<WriteRate.Limiter> events)
            implements ApiTransport {

        @Override
        public ObjectNode send(ApiRequest request) {
            if (!(request instanceof ApiRequest.Get)) {
                (request.kind().equals(ApiKind.EVENT) ? events : writes)
                        .ifPresent(WriteRate.Limiter::awaitTurn);
            }
            return informers.send(running(), request);
        }

        @Override
        public Listing list(ApiKind kind, String namespace, LabelSelector selector) {
            return running().list(kind, namespace, selector);
        }

        @Override
        public void watch(ApiKind kind, long resourceVersion, WatchListener listener)
                throws InterruptedException {
            running().watch(kind, resourceVersion, listener);
        }

        @Override
        public Optional<ApiKind> discover(String apiVersion, String kind) {
            return next.discover(apiVersion, kind);
        }

        private ApiTransport running() {
            if (stopped.getAsBoolean()) {
                throw ApiErrors.serviceUnavailable("the component has stopped");
            }
            if (informers.pause().isOn()) {
                throw ApiErrors.serviceUnavailable("the cluster is being reset");
            }
            return next;
        }
    }
}
