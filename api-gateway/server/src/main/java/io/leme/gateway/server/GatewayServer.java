package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.aggregation.RemoteReader;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.controller.flow.FlowConfigController;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.flow.InFlightLimits;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.console.WebConsole;
import io.leme.gateway.http.engine.ArmeriaServer;
import io.leme.gateway.http.engine.KeyServing;
import io.leme.gateway.http.filter.BrowserHeaders;
import io.leme.gateway.http.filter.FrontProxyHandler;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.gateway.http.probe.VersionHandler;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.outbound.EgressSelectorFile;
import io.leme.gateway.server.snapshot.ClusterSnapshots;
import io.leme.gateway.server.snapshot.ResetParticipant;
import io.leme.gateway.telemetry.EgressMetrics;
import io.leme.gateway.telemetry.MemoryMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.StateMetrics;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.workqueue.PeriodicTask;
import io.leme.machinery.workqueue.WorkGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running gateway. It is built from the store connection up to the port, and closed in reverse.
public final class GatewayServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

    private static final Duration MEMORY_SWEEP_INTERVAL = Duration.ofSeconds(2);

    /// The clocks of the system. All parts receive them from here.
    private static final InstantSource WALL_CLOCK = InstantSource.system();

    private static final LongSupplier NANO_TIME = System::nanoTime;

    private final ServerSettings settings;
    private final MemoryBudget memory;
    private final KindSchemas schemas;
    private final ReadinessChecks checks;
    private final AtomicReference<Handler> handler;
    private final KeyServing keyServing;
    private final ArmeriaServer port;
    private final InetSocketAddress address;
    private volatile Optional<WebConsole> console;
    private volatile ProgramRoutes programRoutes = ProgramRoutes.NONE;

    /// Everything behind the port.
    private final Closer closer = new Closer();

    private volatile @Nullable Thread starting;
    private final AtomicBoolean ready = new AtomicBoolean();
    private volatile boolean servesApi;
    private volatile boolean closed;

    private GatewayServer(
            ServerSettings settings,
            KindSchemas schemas,
            ReadinessChecks checks,
            AtomicReference<Handler> handler,
            KeyServing keyServing,
            ArmeriaServer port,
            MemoryBudget memory) {
        this.keyServing = keyServing;
        this.memory = memory;
        this.settings = settings;
        this.schemas = schemas;
        this.checks = checks;
        this.handler = handler;
        this.port = port;
        this.address = port.address();
        this.console =
                settings.serving().browsers().console()
                        ? Optional.of(new WebConsole(WALL_CLOCK, NANO_TIME))
                        : Optional.empty();
    }

    /// Loads the schemas of the built-in kinds. This takes a noticeable part of the startup time
    /// and depends on nothing else, so it can run in parallel.
    public static KindSchemas schemas() {
        return new KindSchemas(ProtobufSchemas.load());
    }

    /// Opens the port. Until [#serve] has finished, the gateway reports itself as alive and not
    /// ready.
    ///
    /// @throws IOException if the port is not available
    public static GatewayServer open(ServerSettings settings, KindSchemas schemas)
            throws IOException {
        return open(settings, schemas, settings.listen());
    }

    private static GatewayServer open(
            ServerSettings settings, KindSchemas schemas, InetSocketAddress listen)
            throws IOException {
        var checks = new ReadinessChecks(settings.serving().livezGracePeriod(), NANO_TIME);
        var served = new KindSchemas(schemas.builtIn(), settings.api().release().features());
        var handler = new AtomicReference<>(beforeStart(checks, served));
        var memory = MemoryBudget.ofHeap(NANO_TIME);
        var certificates = ServingCertificates.of(settings);
        var keys =
                new KeyServing(
                        KeyApi::isFor,
                        new CountDownLatch(1),
                        new AtomicReference<>(LoopCalls.NONE),
                        NANO_TIME);
        Handler current = KeyApi.across(keys.served(), exchange -> handler.get().handle(exchange));
        var port =
                ArmeriaServer.start(
                        listen,
                        certificates.current(),
                        settings.serving(),
                        BrowserHeaders.around(
                                current, settings.serving().browsers(), KeyApi::isFor),
                        memory,
                        keys);
        LOG.info("The gateway listens on {}", port.address());

        var server = new GatewayServer(settings, served, checks, handler, keys, port, memory);
        server.closer.add(certificates.follow(port::updateTls));
        return server;
    }

    private static Handler beforeStart(ReadinessChecks checks, KindSchemas schemas) {
        return HandlerChain.beforeStart(
                GatewayRoutes.beforeStart(checks, schemas.features()),
                new ProtobufWriter(schemas.builtIn()));
    }

    /// Closes this gateway, because its store has replaced its history, and opens another one with
    /// the same port and the same sessions of the console. Watches end with 410, so that their
    /// clients list again.
    ///
    /// @throws IOException if the port is not available; the call may then be repeated
    public GatewayServer reopen() throws IOException {
        keyServing.calls().set(LoopCalls.NONE);
        handler.set(beforeStart(checks, schemas));
        checks.detach().ifPresent(api -> api.storage().caches().expireWatches());
        close();
        GatewayServer next = open(settings, schemas, address);
        next.console = console;
        next.programRoutes = programRoutes;
        return next;
    }

    /// Has to be called before [#serve].
    public void add(ProgramRoutes routes) {
        programRoutes = routes;
    }

    /// Waits for the store, serves all requests, and returns when the gateway is ready.
    ///
    /// @throws IOException if the store refuses the gateway
    /// @throws InterruptedException also when the gateway is closed while it waits
    public void serve() throws IOException, InterruptedException {
        serve(WALL_CLOCK, WorkGate.NONE, _ -> ApiExtension.NONE);
    }

    /// Like [#serve()], with an extension.
    ///
    /// @param clock of the timestamps in objects
    /// @param extend called when the API takes requests from within the process, and before the
    ///   port does
    public <E extends ApiExtension> E serve(InstantSource clock, Function<ServedApi, E> extend)
            throws IOException, InterruptedException {
        return serve(clock, new WorkGate(), extend);
    }

    private <E extends ApiExtension> E serve(
            InstantSource clock, WorkGate gate, Function<ServedApi, E> extend)
            throws IOException, InterruptedException {
        starting = Thread.currentThread();
        try {
            var metrics = new RequestMetrics(NANO_TIME);
            EgressSelector egress =
                    settings.api()
                            .routing()
                            .egress()
                            .map(file -> EgressSelectorFile.read(file, new EgressMetrics(metrics)))
                            .orElse(EgressSelector.NONE);
            var context =
                    new WiringContext(
                            schemas,
                            memory,
                            clock,
                            WALL_CLOCK,
                            NANO_TIME,
                            metrics,
                            checks.lifecycle(),
                            new Closer(),
                            gate,
                            egress,
                            programRoutes.revocations(),
                            programRoutes.tokenFile());
            return serve(
                    closer.add(ApiWiring.open(settings, address().getPort(), context)), extend);
        } catch (IOException | RuntimeException e) {
            if (closed) {
                throw (InterruptedException) new InterruptedException("closed").initCause(e);
            }
            throw e;
        } finally {
            starting = null;
        }
    }

    private <E extends ApiExtension> E serve(ApiWiring api, Function<ServedApi, E> extend)
            throws InterruptedException {
        CachedObjectStores caches = api.storage().caches();
        ServedCatalog catalog = api.registry().catalog();
        closer.add(PeriodicTask.start("memory", MEMORY_SWEEP_INTERVAL, () -> sweep(caches)));
        RequestMetrics metrics = api.context().metrics();
        metrics.bind(new MemoryMetrics(memory, caches::historyBytes));
        programRoutes.metrics().ifPresent(metrics::bind);
        metrics.bind(
                new StateMetrics(
                        VersionHandler.info(schemas.features()),
                        caches::objectCounts,
                        caches::indexProgress,
                        api.controllers().remote()::states));
        RequestLimits limits = settings.serving().limits();
        var flows =
                new FlowControl(
                        limits.seats(), limits.seatWait(), memory.totalBytes(), metrics.flows());
        boolean maintains = settings.api().activity().maintains();
        var flowConfig =
                closer.add(FlowConfigController.start(catalog.get(), flows, WALL_CLOCK, maintains));
        var served =
                new ServedApi(catalog, api.access().authorizer(), schemas, memory)
                        .audited(api.audit())
                        .aggregating(new RemoteReader(api.controllers().remote()));
        E extension = closer.add(extend.apply(served));
        api.access().simulation().bind(extension.services(), extension.admission());
        catalog.addComputed(extension.resources());
        KeyWiring keys = KeyWiring.open(settings, api);
        Handler chain = chain(api, flows, metrics, extension, keys);
        Optional<ResetParticipant> participant = extension.resetParticipant();
        if (participant.isPresent()) {
            ClusterSnapshots snapshots = closer.add(snapshots(api, participant.get(), keys));
            catalog.addComputed(snapshots.resources(api.context().clock()));
            chain = snapshots.gated(chain);
        }
        servesApi = true;
        handler.set(FrontProxyHandler.around(chain, settings.trust().proxyHeaders()));
        // Only now, because the port would otherwise report ready while it refuses all else.
        checks.attach(api);
        keyServing.served().countDown();

        api.awaitReady();
        ready.set(true);
        caches.startScans();
        flowConfig.awaitFirstAttempt();
        return extension;
    }

    private ClusterSnapshots snapshots(
            ApiWiring api, ResetParticipant participant, KeyWiring keys) {
        StorageStage storage = api.storage();
        return new ClusterSnapshots(
                settings,
                storage.connection().client(),
                storage.caches(),
                api.context().gate(),
                memory,
                participant,
                keys.api().reset(),
                NANO_TIME);
    }

    private void sweep(CachedObjectStores caches) {
        caches.sweep();
        memory.requests().disconnectStalled();
    }

    private Handler routes(ApiWiring api, RequestMetrics metrics, ApiExtension extension) {
        Optional<String> keysUri = settings.api().tokens().keysUri();
        var history =
                new HistoryWiring(
                        settings,
                        api.storage().stores(),
                        api.storage().caches()::usage,
                        api.registry().catalog(),
                        api.context());
        return history.before(
                GatewayRoutes.of(
                        api,
                        checks,
                        metrics,
                        keysUri,
                        settings.kubelets(),
                        extension.containers()));
    }

    private Handler chain(
            ApiWiring api,
            FlowControl flows,
            RequestMetrics metrics,
            ApiExtension extension,
            KeyWiring keys) {
        RequestLimits limits = settings.serving().limits();
        var deadlines = closer.add(new RequestDeadlineFilter(limits, NANO_TIME));
        var writer = new ProtobufWriter(schemas.builtIn());
        Handler routes = routes(api, metrics, extension);
        Authenticator users = api.access().authenticator();
        var parts =
                new HandlerChain.Parts(
                        console.map(each -> each.authenticator(users)).orElse(users),
                        api.access().authorizer(),
                        api.controllers().freshness(),
                        limits.priorityAndFairness()
                                ? flows
                                : new InFlightLimits(limits.maxReading(), limits.maxMutating()),
                        api.audit(),
                        deadlines,
                        WALL_CLOCK);
        UnaryOperator<Handler> filters =
                handler ->
                        HandlerChain.around(
                                handler,
                                parts,
                                metrics,
                                writer,
                                schemas.features(),
                                extension.interceptor());
        Handler objects =
                filters.apply(
                        programRoutes.beside(
                                KeyApi.describedBeside(
                                        console.map(each -> each.beside(routes)).orElse(routes))));
        KeyApi.Port filtered =
                keys.before(
                        objects,
                        filters,
                        parts,
                        api.context(),
                        FrontProxyHandler.of(settings.trust().proxyHeaders()),
                        extension.interceptor().isPresent()
                                || extension.resetParticipant().isPresent());
        keyServing.calls().set(filtered.calls());
        Handler chain =
                programRoutes.before(
                        filtered.handler(),
                        own -> HandlerChain.audited(own, _ -> {}, parts, writer));
        return console.map(each ->
                        each.before(
                                chain,
                                HandlerChain.audited(each::session, each::identify, parts, writer)))
                .orElse(chain);
    }

    /// A link that signs in to the console once, without scheme and host; empty if there is no
    /// console.
    public Optional<String> consoleLink(User user) {
        return console.map(each -> each.link(user));
    }

    /// Adds a check to `/readyz`.
    public void addCheck(HealthCheck check) {
        checks.lifecycle().addCheck(check);
    }

    /// Empty until the gateway serves.
    public Optional<Encryption> encryption() {
        return checks.attached().map(api -> api.storage().encryption());
    }

    /// The resources that have objects in the store, by the prefixes of their keys; none until the
    /// gateway is ready.
    public Map<String, GroupResource> storedResources() {
        return checks.attached()
                .filter(_ -> ready.get())
                .map(api -> api.registry().catalog().byKeyPrefix(settings.store().prefix()))
                .orElse(Map.of());
    }

    /// Whether the port has ever passed requests on to the API.
    public boolean hasServed() {
        return servesApi;
    }

    /// The address that the gateway listens on.
    public InetSocketAddress address() {
        return address;
    }

    /// Announces the shutdown, and then closes the port before all else, so that no request reaches
    /// a component that is already closed.
    @Override
    public void close() {
        closed = true;
        Thread waiting = starting;
        if (waiting != null) {
            waiting.interrupt();
        }
        // Nobody sends requests to a gateway that has not been ready.
        checks.lifecycle()
                .beginShutdown(
                        ready.getAndSet(false)
                                ? settings.serving().shutdown().delay()
                                : Duration.ZERO);
        keyServing.served().countDown();
        try {
            port.close();
        } finally {
            closer.close();
        }
    }
}
