package io.leme.store.rpc;

import static java.util.stream.Collectors.toSet;

import io.grpc.ClientInterceptors;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.leme.common.process.ProcessMetric;
import io.leme.store.base.BytePool;
import io.leme.store.base.StoreBudget;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberSettings.Listeners;
import io.leme.store.config.MemberSettings.Urls;
import io.leme.store.config.SocketUrl;
import io.leme.store.config.StoreSettings;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.MalformedRequests;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.Staleness;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.http.HttpAccessRules;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.limit.DirectMemory;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.telemetry.CallMetrics;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.rpc.watch.LineageInterceptor;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.service.LeaseOperations;
import io.leme.store.service.UsersAndRoles;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.maintenance.Alarms;
import io.leme.store.service.maintenance.HealthChecks;
import io.leme.store.service.maintenance.MaintenanceOperations;
import io.leme.store.service.maintenance.SnapshotArchives;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.store.telemetry.Metrics;
import io.leme.store.watch.WatchHub;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// The port for clients: gRPC and the other HTTP endpoints, on all client and metrics URLs.
///
/// Handlers run on the event loops themselves, without a hop to an executor; that is why none of
/// them may block.
public final class ClientPort implements AutoCloseable {
    public static final Duration STREAM_CHECK_INTERVAL = Duration.ofMillis(200);

    /// The memory for all requests to the metrics URLs, which need no bodies. It is separate from
    /// that of clients, because these URLs are often unauthenticated.
    private static final int METRICS_REQUEST_BYTES = 1 << 20;

    private static final int METRICS_CONNECTIONS = 64;
    private static final int METRICS_STREAM_BYTES = 4 << 20;

    private final ConnectionLimit clients;
    private final ResponseMemory responses = DirectMemory.forResponses();
    private final StoreSettings settings;
    private final Services services;
    private final PortEnvironment environment;
    private final ListenerGroup listeners;
    private final OpenStreams streams;
    private final GrpcServices grpc;
    private final List<LoopbackServer> loopbacks = new CopyOnWriteArrayList<>();
    private final List<ServerServiceDefinition> definitions;
    private final CallTraffic traffic;
    private final List<PortNegotiator> grpcSockets = new CopyOnWriteArrayList<>();
    private final List<ServerInterceptor> commonInterceptors;
    private BoundUrls urls = new BoundUrls(List.of(), List.of(), List.of());

    /// The services behind the port.
    ///
    /// @param history reads the past, for which a standby does not need its source
    public record Services(
            KeyValueOperations keyValues,
            KeyValueOperations history,
            LeaseOperations leases,
            Members members,
            MaintenanceServices maintenanceServices,
            HealthChecks health,
            WatchHub watches,
            LineageInterceptor lineage,
            UsersAndRoles accounts,
            CallerAuthenticator callers,
            Extension extension) {}

    /// Wraps the gRPC services and adds to them, for all ways on which calls arrive.
    public interface Extension {
        List<ServerServiceDefinition> apply(
                List<ServerServiceDefinition> services, ResponseHeaderFactory headers);

        /// Must not block.
        Staleness staleness();
    }

    /// The services that maintain the member.
    public record MaintenanceServices(
            MaintenanceOperations maintenance,
            Alarms alarms,
            SpaceQuota quota,
            SnapshotArchives backups) {}

    /// The URLs that are listened on, with the ports that were chosen for port 0.
    public record BoundUrls(List<URI> client, List<URI> clientHttp, List<URI> metrics) {}

    private ClientPort(StoreSettings settings, Services services, PortEnvironment environment) {
        this.settings = settings;
        this.services = services;
        this.environment = environment;
        clients = ConnectionLimit.of(StoreBudget.ofHeap(), filesBesideMetrics(settings));
        var buffers = new ResponseBufferAllocator(StoreBudget.ofHeap().bufferPoolBytes());
        listeners = new ListenerGroup(settings.member(), buffers, environment.ticker());
        streams =
                new OpenStreams(
                        environment.leadership(),
                        environment.ticker(),
                        settings.cluster().electionTimeout(),
                        services.extension()::staleness);
        grpc = new GrpcServices(settings, services, environment, streams);
        List<ServerServiceDefinition> basic = grpc.basic(responses);
        loopbacks.add(grpc.recipeLoopback(basic));
        definitions = grpc.withRecipes(basic, loopbacks.getFirst());
        CallMetrics metrics = grpc.metrics(definitions);
        traffic = metrics.traffic(environment.metrics());
        commonInterceptors = grpc.interceptors(metrics);
        Metrics registry = environment.metrics();
        registry.usage("leme_store_connections", "Connections of clients.", clients::connections);
        registry.usage(
                "leme_store_stream_bytes",
                "Bytes that open calls and their headers take.",
                clients::streamBytes);
        grpc.register(listeners.loops());
    }

    private static long filesBesideMetrics(StoreSettings settings) {
        long files = ProcessMetric.maxFileDescriptors();
        return settings.member().urls().listenMetrics().isEmpty()
                ? files
                : Math.max(files / 2, files - METRICS_CONNECTIONS - ConnectionLimit.MAX_UNADMITTED);
    }

    /// Listens on all client and metrics URLs. Connections to client URLs wait for
    /// [#acceptClients].
    ///
    /// @throws InvalidSettingsException when it cannot listen on one of them
    public static ClientPort open(
            StoreSettings settings, Services services, PortEnvironment environment) {
        ClientPort port = new ClientPort(settings, services, environment);
        try {
            port.listen();
        } catch (InvalidSettingsException failure) {
            port.close();
            throw failure;
        }
        environment.health().onVerdict(port.newDrain());
        return port;
    }

    /// Ends the streams that may not go on. Has to be called every [#STREAM_CHECK_INTERVAL].
    public void checkStreams() {
        streams.check();
    }

    private ClientDrain newDrain() {
        return new ClientDrain(
                () ->
                        grpcSockets.stream()
                                .flatMap(PortNegotiator::http2Connections)
                                .filter(open -> !grpc.stepAside().keepsOpen(open.remoteAddress()))
                                .toList(),
                () -> streams.endAll(StoreError.STEPPED_ASIDE),
                environment.leadership()::isLeader,
                grpc.healthStatus());
    }

    private void listen() {
        Urls wanted = settings.member().urls();
        Listeners options = settings.member().listeners();
        InboundMemory.Limits limits = grpc.inboundLimits();
        Set<String> names = ownNames();
        HttpEndpoints all =
                endpoints(
                        gateway(),
                        new HttpAccessRules(
                                true, options.corsOrigins(), options.allowedHosts(), names));
        HttpEndpoints besideGrpc =
                wanted.listenClientHttp().isEmpty()
                        ? all
                        : endpoints(Optional.empty(), HttpAccessRules.GRPC_ONLY);
        HttpEndpoints probes =
                endpoints(
                        Optional.empty(),
                        new HttpAccessRules(true, options.corsOrigins(), Set.of(), names));
        InboundMemory.Limits probeLimits =
                new InboundMemory.Limits(
                        new BytePool(METRICS_REQUEST_BYTES),
                        METRICS_REQUEST_BYTES,
                        limits.patience());
        List<URI> metrics =
                listenForHttp(
                        "--listen-metrics-urls",
                        wanted.listenMetrics(),
                        probes,
                        probeLimits,
                        new ConnectionLimit(METRICS_CONNECTIONS, METRICS_STREAM_BYTES));
        // Probes and scrapers are served at once.
        listeners.accept();
        urls =
                new BoundUrls(
                        listenForGrpc(wanted.listenClient(), besideGrpc, limits),
                        listenForHttp(
                                "--listen-client-http-urls",
                                wanted.listenClientHttp(),
                                all,
                                limits,
                                clients),
                        metrics);
    }

    /// The hosts of this member's URLs, its name, that of its machine, and `--host-whitelist`.
    private Set<String> ownNames() {
        Urls own = settings.member().urls();
        Set<String> names = new HashSet<>(settings.member().listeners().allowedHosts());
        names.add(settings.member().name());
        Stream.of(
                        own.listenClient(),
                        own.listenClientHttp(),
                        own.listenMetrics(),
                        own.advertiseClient(),
                        own.peer())
                .flatMap(List::stream)
                .forEach(url -> names.add(new SocketUrl(url).host()));
        try {
            // The JDK would also look the name up, which may take long.
            names.add(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException _) {
            // Not on Linux.
        }
        // It is always allowed, but not with a domain.
        names.remove("localhost");
        return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(toSet());
    }

    private List<URI> listenForGrpc(
            List<URI> wanted, HttpEndpoints endpoints, InboundMemory.Limits limits) {
        List<ServerServiceDefinition> guarded =
                definitions.stream().map(MalformedRequests::guarded).toList();
        List<ServerInterceptor> interceptors = grpc.authorization(CommonName::of);
        interceptors.addAll(commonInterceptors);
        interceptors.add(new ResponseAdmission(responses));
        UnaryMethods unary = new UnaryMethods(guarded, interceptors, traffic);
        return listeners.listen(
                "--listen-client-urls",
                wanted,
                clients,
                (builder, schemes) -> {
                    var negotiator =
                            new PortNegotiator(
                                    schemes, endpoints, traffic, unary, limits, clients, responses);
                    grpcSockets.add(negotiator);
                    guarded.forEach(builder::addService);
                    interceptors.forEach(builder::intercept);
                    builder.addStreamTracerFactory(traffic)
                            .maxInboundMessageSize(limits.maxMessageBytes())
                            .protocolNegotiator(negotiator);
                });
    }

    /// The server has no services, so gRPC calls get `Unimplemented`.
    private List<URI> listenForHttp(
            String flag,
            List<URI> wanted,
            HttpEndpoints endpoints,
            InboundMemory.Limits limits,
            ConnectionLimit connections) {
        UnaryMethods none = new UnaryMethods(List.of(), List.of(), traffic);
        return listeners.listen(
                flag,
                wanted,
                connections,
                (builder, schemes) ->
                        builder.protocolNegotiator(
                                new PortNegotiator(
                                        schemes,
                                        endpoints,
                                        traffic,
                                        none,
                                        limits,
                                        connections,
                                        responses)));
    }

    private HttpEndpoints endpoints(Optional<JsonGateway> gateway, HttpAccessRules access) {
        return new HttpEndpoints(
                services.health(),
                environment.metrics()::scrape,
                environment.scrapes(),
                gateway,
                access);
    }

    private Optional<JsonGateway> gateway() {
        if (!settings.member().connections().jsonGateway()) {
            return Optional.empty();
        }
        LoopbackServer loopback = grpc.gatewayLoopback(definitions);
        loopbacks.add(loopback);
        boolean certificatesNameUsers = settings.member().security().certificatesNameUsers();
        return Optional.of(
                new JsonGateway(
                        ClientInterceptors.intercept(
                                loopback.channel(), new ResponseAdmission(responses)),
                        () -> certificatesNameUsers && services.callers().isAuthOn()));
    }

    /// Serves clients in this JVM without a network. Their calls pass the same checks as those of
    /// the port.
    ///
    /// @param commonName identifies these clients, as a certificate with this name does on the port
    /// @return the name of the in-process server
    public String openInProcess(String commonName) {
        LoopbackServer opened = grpc.inProcess(definitions, commonInterceptors, commonName);
        loopbacks.add(opened);
        return opened.name();
    }

    /// Accepts connections on the client URLs from now on, also those that have waited.
    public void acceptClients() {
        listeners.accept();
    }

    public BoundUrls urls() {
        return urls;
    }

    @Override
    public void close() {
        // GOAWAY comes first, so that clients open their streams again at another member.
        listeners.shutdown();
        streams.endAll(StoreError.STOPPED);
        loopbacks.forEach(LoopbackServer::close);
        listeners.close();
    }
}
