package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.KeyPairFiles;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.controller.flow.FlowConfigController;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.http.engine.ArmeriaServer;
import io.leme.gateway.http.engine.TlsSettings;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.inprocess.ServedApi;
import io.leme.gateway.telemetry.MemoryMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.pki.Identity;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running gateway. It is built from the store connection up to the port, and closed in reverse.
public final class GatewayServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);

    /// Interval at which the certificate files are read again; the store's client uses the same.
    private static final Duration CERTIFICATE_RELOAD_INTERVAL = Duration.ofMinutes(1);

    private static final Duration MEMORY_SWEEP_INTERVAL = Duration.ofSeconds(2);

    private final ServerSettings settings;
    private final MemoryBudget memory;
    private final KindSchemas schemas;
    private final ReadinessChecks checks;
    private final AtomicReference<Handler> handler;
    private final ArmeriaServer port;
    private final PeriodicTask renewal;

    /// Everything behind the port.
    private final Closer closer = new Closer();

    private volatile @Nullable Thread starting;
    private volatile boolean closed;

    private GatewayServer(
            ServerSettings settings,
            KindSchemas schemas,
            ReadinessChecks checks,
            AtomicReference<Handler> handler,
            ArmeriaServer port,
            MemoryBudget memory) {
        this.memory = memory;
        this.settings = settings;
        this.schemas = schemas;
        this.checks = checks;
        this.handler = handler;
        this.port = port;
        this.renewal =
                PeriodicTask.start(
                        "certificates",
                        CERTIFICATE_RELOAD_INTERVAL,
                        () -> port.updateTls(tls(settings)));
    }

    /// Starts a gateway. Returns when it is ready, without a time limit for the store.
    ///
    /// @throws IOException if the store refuses the gateway or the port is not available
    public static GatewayServer start(ServerSettings settings) throws IOException {
        GatewayServer server = open(settings, schemas());
        try {
            server.serve();
            return server;
        } catch (InterruptedException e) {
            server.close();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the gateway was starting");
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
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
        var checks = new ReadinessChecks();
        var writer = new ProtobufWriter(schemas.builtIn());
        var handler =
                new AtomicReference<>(
                        HandlerChain.beforeStart(GatewayRoutes.beforeStart(checks), writer));
        var memory = MemoryBudget.ofHeap();
        var port =
                ArmeriaServer.start(
                        settings.listen(),
                        tls(settings),
                        exchange -> handler.get().handle(exchange),
                        memory);
        LOG.info("The gateway listens on {}", port.address());
        var served = new KindSchemas(schemas.builtIn(), settings.api().release().features());
        return new GatewayServer(settings, served, checks, handler, port, memory);
    }

    /// Waits for the store, serves all requests, and returns when the gateway is ready.
    ///
    /// @throws IOException if the store refuses the gateway
    /// @throws InterruptedException also when the gateway is closed while it waits
    public void serve() throws IOException, InterruptedException {
        serve(InstantSource.system(), _ -> ApiExtension.NONE);
    }

    /// Like [#serve()], with an extension.
    ///
    /// @param clock of the timestamps in objects
    /// @param extend called when the API takes requests from within the process, and before the
    ///   port does
    public <E extends ApiExtension> E serve(InstantSource clock, Function<ServedApi, E> extend)
            throws IOException, InterruptedException {
        starting = Thread.currentThread();
        try {
            var context =
                    new WiringContext(
                            schemas,
                            memory,
                            clock,
                            new RequestMetrics(),
                            checks.lifecycle(),
                            new Closer());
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
        var flows =
                new FlowControl(
                        FlowControl.STANDARD_SEATS, FlowControl.STANDARD_WAIT, metrics.flows());
        var flowConfig =
                closer.add(FlowConfigController.start(catalog.get(), flows, Clock.systemUTC()));
        var served = new ServedApi(catalog, api.access().authorizer(), schemas, memory);
        E extension = closer.add(extend.apply(served));
        catalog.addComputed(extension.resources());
        Handler chain = chain(api, flows, metrics, extension.containers());
        checks.attach(api);
        handler.set(chain);
        api.awaitReady();
        flowConfig.awaitFirstAttempt();
        return extension;
    }

    private void sweep(CachedObjectStores caches) {
        caches.sweep();
        memory.requests().disconnectStalled();
    }

    private Handler chain(
            ApiWiring api,
            FlowControl flows,
            RequestMetrics metrics,
            Optional<ContainerSimulation> containers) {
        var deadlines = closer.add(new RequestDeadlineFilter());
        var writer = new ProtobufWriter(schemas.builtIn());
        Optional<String> keysUri = settings.api().tokens().keysUri();
        return HandlerChain.around(
                GatewayRoutes.of(api, checks, metrics, keysUri, settings.kubelets(), containers),
                new HandlerChain.Parts(
                        api.access().authenticator(),
                        api.access().authorizer(),
                        api.controllers().freshness(),
                        flows,
                        api.audit(),
                        deadlines,
                        Clock.systemUTC()),
                metrics,
                writer);
    }

    /// The address that the gateway listens on.
    public InetSocketAddress address() {
        return port.address();
    }

    /// Closes the port first, so that no request reaches a component that is already closed.
    @Override
    public void close() {
        closed = true;
        Thread waiting = starting;
        if (waiting != null) {
            waiting.interrupt();
        }
        checks.lifecycle().beginShutdown();
        renewal.close();
        try {
            port.close();
        } finally {
            closer.close();
        }
    }

    private static TlsSettings tls(ServerSettings settings) {
        KeyPairFiles identity = settings.identity();
        List<X509Certificate> chain = PemFiles.certificates(identity.certificate());
        PrivateKey key = PemFiles.privateKey(identity.key());
        if (!new Identity(chain.getFirst(), key).isPair()) {
            throw new PkiException(
                    identity.key() + " does not belong to " + identity.certificate());
        }
        List<X509Certificate> authorities =
                settings.trust().clientAuthority().map(PemFiles::certificates).orElse(List.of());
        return new TlsSettings(chain, key, authorities);
    }
}
