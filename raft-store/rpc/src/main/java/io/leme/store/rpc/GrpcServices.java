package io.leme.store.rpc;

import io.grpc.BindableService;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.leme.common.top.TrafficMeter;
import io.leme.store.base.BytePool;
import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.StoreSettings;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.ClientPort.MaintenanceServices;
import io.leme.store.rpc.ClientPort.Services;
import io.leme.store.rpc.call.AuthInterceptor;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.store.rpc.call.CredentialsForwarder;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.LearnerInterceptor;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.RequireLeaderInterceptor;
import io.leme.store.rpc.call.SoleWriterInterceptor;
import io.leme.store.rpc.call.StepAsideInterceptor;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.history.HistoryService;
import io.leme.store.rpc.http2.MessageStreamInterceptor;
import io.leme.store.rpc.kv.EventLoopReads;
import io.leme.store.rpc.kv.KvService;
import io.leme.store.rpc.kv.RangeHandler;
import io.leme.store.rpc.kv.SpaceService;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.limit.SharedMethods;
import io.leme.store.rpc.recipe.ElectionService;
import io.leme.store.rpc.recipe.LockService;
import io.leme.store.rpc.recipe.LoopbackClient;
import io.leme.store.rpc.service.AuthService;
import io.leme.store.rpc.service.ClusterService;
import io.leme.store.rpc.service.LeaseService;
import io.leme.store.rpc.service.MaintenanceService;
import io.leme.store.rpc.telemetry.CallMetrics;
import io.leme.store.rpc.telemetry.CurrentStages;
import io.leme.store.rpc.telemetry.SlowCallLog;
import io.leme.store.rpc.telemetry.TracingInterceptor;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.rpc.top.ClusterTraffic;
import io.leme.store.rpc.top.OriginForwarder;
import io.leme.store.rpc.top.TopService;
import io.leme.store.rpc.top.TrafficInterceptor;
import io.leme.store.rpc.watch.WatchService;
import io.leme.store.service.space.SpaceScans;
import io.leme.store.telemetry.Metrics;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.ThreadExecutorMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Creates the gRPC services of the client port, and the interceptors that calls pass on their way
/// to them.
final class GrpcServices {
    /// Added to the limit for requests, as in etcd.
    private static final int MESSAGE_OVERHEAD = 512 * 1024;

    /// Set by a grpc-gateway in front of the member. Its certificate must not name the user of the
    /// requests that it passes on, as in etcd.
    private static final Metadata.Key<String> FROM_GATEWAY =
            Metadata.Key.of("grpcgateway-accept", Metadata.ASCII_STRING_MARSHALLER);

    private final StoreSettings settings;
    private final Services services;
    private final PortEnvironment environment;
    private final OpenStreams streams;
    private final StepAsideInterceptor stepAside;
    private final TrafficMeter meter;

    /// Has to be on each way to the services, before all that refuse calls.
    private final TrafficInterceptor traffic;

    private final EventLoopReads eventLoopReads = new EventLoopReads();
    private final CurrentStages current = new CurrentStages();
    private final HealthStatusManager healthStatus = new HealthStatusManager();

    GrpcServices(
            StoreSettings settings,
            Services services,
            PortEnvironment environment,
            OpenStreams streams) {
        this.settings = settings;
        this.services = services;
        this.environment = environment;
        this.streams = streams;
        this.stepAside = new StepAsideInterceptor(environment.health()::verdict);
        this.meter = new TrafficMeter(environment.ticker()::nanos, ThreadLocalRandom::current);
        this.traffic = new TrafficInterceptor(meter, services.callers());
    }

    StepAsideInterceptor stepAside() {
        return stepAside;
    }

    HealthStatusManager healthStatus() {
        return healthStatus;
    }

    static int maxMessageBytes(StoreSettings settings) {
        return settings.cluster().maxRequestBytes() + MESSAGE_OVERHEAD;
    }

    /// Creates the limits for requests, and their metrics.
    InboundMemory.Limits inboundLimits() {
        InboundMemory.Limits limits = InboundMemory.Limits.standard(maxMessageBytes(settings));
        BytePool pool = limits.pool();
        Metrics metrics = environment.metrics();
        metrics.gauge(
                "leme_store_request_memory_bytes",
                "Bytes that requests have reserved.",
                pool::reservedBytes);
        metrics.gauge(
                "leme_store_request_memory_limit_bytes",
                "Bytes that large requests may reserve.",
                pool::limitBytes);
        metrics.counter(
                "leme_store_request_memory_refusals_total",
                "Requests that were refused because they could not reserve their bytes.",
                pool::refusals);
        return limits;
    }

    /// Has to be called before the first connection is assigned to `loops`.
    void register(EventLoopGroup loops) {
        loops.forEach(loop -> loop.execute(this::adoptCurrentLoop));
    }

    /// Lets the event loop of this thread, if it is one, batch its reads and complete its writes.
    private void adoptCurrentLoop() {
        EventExecutor loop = ThreadExecutorMap.currentExecutor();
        if (loop != null && eventLoopReads.adopt(loop, services.keyValues())) {
            environment.answers().adopt(loop);
        }
    }

    /// All services but locks and elections.
    List<ServerServiceDefinition> basic(ResponseMemory responses) {
        ResponseHeaderFactory headers =
                new ResponseHeaderFactory(
                        settings.cluster().clusterId(),
                        environment.leadership(),
                        environment.views());
        List<ServerServiceDefinition> all = new ArrayList<>();
        all.addAll(keyValues(headers, responses::isFull));
        otherServices(headers, responses).forEach(service -> all.add(service.bindService()));
        reflection().forEach(service -> all.add(service.bindService()));
        return services.extension().apply(all.stream().map(SharedMethods::of).toList(), headers);
    }

    /// The services that read keys, and share the memory for that.
    private List<ServerServiceDefinition> keyValues(
            ResponseHeaderFactory headers, BooleanSupplier responseMemoryFull) {
        RequestChecks checks = new RequestChecks(settings.cluster().maxTxnOps());
        KvService keyValues =
                new KvService(
                        checks,
                        services.keyValues(),
                        services.maintenanceServices().quota(),
                        services.callers(),
                        headers,
                        eventLoopReads,
                        current);
        RangeHandler ranges =
                new RangeHandler(
                        checks,
                        services.keyValues(),
                        services.callers(),
                        headers,
                        eventLoopReads,
                        current,
                        responseMemoryFull,
                        CallOrigin::currentRequester,
                        services.watches()::space);
        HistoryService history =
                new HistoryService(
                        services.history(),
                        services.callers(),
                        headers,
                        current,
                        ranges.heapRanges(),
                        responseMemoryFull);
        SpaceService spaces =
                new SpaceService(
                        checks,
                        services.keyValues(),
                        services.leases(),
                        services.maintenanceServices().quota(),
                        services.callers(),
                        headers);
        return List.of(keyValues.bind(ranges), history.bindService(), spaces.bindService());
    }

    private List<BindableService> otherServices(
            ResponseHeaderFactory headers, ResponseMemory responses) {
        WatchService.ProgressTimer timer =
                new WatchService.ProgressTimer(
                        settings.member().watchProgressInterval(),
                        environment.random(),
                        environment.timers());
        MaintenanceServices maintenanceServices = services.maintenanceServices();
        var watches =
                new WatchService(
                        services.watches(),
                        services.callers(),
                        headers,
                        streams,
                        timer,
                        meter,
                        responses);
        return List.of(
                () -> ServerInterceptors.intercept(watches, services.lineage()),
                new LeaseService(
                        services.leases(),
                        maintenanceServices.quota(),
                        services.callers(),
                        headers,
                        streams),
                new ClusterService(services.members(), headers),
                new MaintenanceService(
                        maintenanceServices.maintenance(),
                        maintenanceServices.alarms(),
                        services.members(),
                        maintenanceServices.backups(),
                        services.callers(),
                        headers),
                new AuthService(services.accounts(), services.callers(), headers),
                top(headers),
                healthStatus.getHealthService());
    }

    /// The services `basic` for calls from locks and elections, which forward the credentials of
    /// their callers.
    LoopbackServer recipeLoopback(List<ServerServiceDefinition> basic) {
        return LoopbackServer.open(
                basic,
                List.of(
                        traffic,
                        new RequireLeaderInterceptor(environment.leadership()),
                        new AuthInterceptor(services.callers(), CredentialsForwarder::commonName),
                        AuthorInterceptor.forForwardedCalls()),
                maxMessageBytes(settings));
    }

    /// The services `basic`, and locks and elections, which call them through `loopback`.
    List<ServerServiceDefinition> withRecipes(
            List<ServerServiceDefinition> basic, LoopbackServer loopback) {

        LoopbackClient client =
                new LoopbackClient(
                        ClientInterceptors.intercept(
                                loopback.channel(),
                                new CredentialsForwarder(),
                                new OriginForwarder()));
        List<ServerServiceDefinition> all = new ArrayList<>(basic);
        all.add(new LockService(client).bindService());
        all.add(new ElectionService(client).bindService());
        return all;
    }

    /// Server reflection, also in its deprecated version, which is the only one that Python has.
    @SuppressWarnings("deprecation")
    private static List<BindableService> reflection() {
        return List.of(
                ProtoReflectionServiceV1.newInstance(), ProtoReflectionService.newInstance());
    }

    /// The services for calls from the JSON gateway. As in etcd, client certificates do not
    /// identify users there, because the gateway is the client of these calls.
    LoopbackServer gatewayLoopback(List<ServerServiceDefinition> definitions) {
        List<ServerInterceptor> interceptors = new ArrayList<>();
        interceptors.add(traffic);
        interceptors.add(stepAside);
        interceptors.add(new LearnerInterceptor(services.members()));
        interceptors.add(
                new AuthInterceptor(services.callers(), (call, metadata) -> Optional.empty()));
        soleWriter(_ -> Optional.empty()).ifPresent(interceptors::add);
        return LoopbackServer.open(definitions, interceptors, maxMessageBytes(settings));
    }

    CallMetrics metrics(List<ServerServiceDefinition> definitions) {
        return new CallMetrics(
                environment.metrics(),
                definitions.stream().map(ServerServiceDefinition::getServiceDescriptor).toList(),
                SlowCallLog.logged(
                        environment.ticker(),
                        settings.member().connections().slowCall(),
                        current,
                        environment.leadership()),
                settings.member().telemetry().measuresCalls(),
                environment.ticker());
    }

    /// The services for clients in this JVM, which have the identity `commonName`.
    LoopbackServer inProcess(
            List<ServerServiceDefinition> definitions,
            List<ServerInterceptor> interceptors,
            String commonName) {
        List<ServerInterceptor> all = authorization(_ -> Optional.of(commonName));
        all.addAll(interceptors);
        // A gateway calls from its own event loops, which have to send the responses too.
        all.add(
                new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call,
                            Metadata metadata,
                            ServerCallHandler<Q, R> next) {
                        adoptCurrentLoop();
                        return next.startCall(call, metadata);
                    }
                });
        return LoopbackServer.open(
                definitions, all.reversed(), maxMessageBytes(settings), commonName);
    }

    /// The interceptors that find out who a caller is and what it may do, in gRPC's order: the last
    /// one runs first.
    ///
    /// @param commonName finds the common name of a caller
    List<ServerInterceptor> authorization(Function<ServerCall<?, ?>, Optional<String>> commonName) {
        List<ServerInterceptor> all = new ArrayList<>();
        all.add(AuthorInterceptor.forClients(commonName));
        soleWriter(commonName).ifPresent(all::add);
        boolean namesUser = settings.member().security().certificatesNameUsers();
        all.add(
                new AuthInterceptor(
                        services.callers(),
                        (call, metadata) ->
                                namesUser && !metadata.containsKey(FROM_GATEWAY)
                                        ? commonName.apply(call)
                                        : Optional.empty()));
        return all;
    }

    private Optional<ServerInterceptor> soleWriter(
            Function<ServerCall<?, ?>, Optional<String>> commonName) {
        Security security = settings.member().security();
        return security.writerIdentity()
                .map(writer ->
                        new SoleWriterInterceptor(writer, security.operatorIdentity(), commonName));
    }

    /// The interceptors that all calls pass before [#authorization], in gRPC's order: the last one
    /// runs first.
    List<ServerInterceptor> interceptors(CallMetrics metrics) {
        List<ServerInterceptor> all = new ArrayList<>();
        all.add(new LearnerInterceptor(services.members()));
        all.add(new RequireLeaderInterceptor(environment.leadership()));
        all.add(stepAside);
        all.add(traffic);
        all.add(metrics);
        environment
                .traces()
                .map(traces -> new TracingInterceptor(traces, current, environment.ticker()))
                .ifPresent(all::add);
        all.add(new MessageStreamInterceptor());
        return all;
    }

    private BindableService top(ResponseHeaderFactory headers) {
        return new TopService(
                new ClusterTraffic(
                        meter, environment.peers(), this::otherMembers, environment.reads()),
                new SpaceScans(
                        environment.views(),
                        this::runAfter,
                        environment.ticker(),
                        environment.clock()),
                services.callers(),
                headers);
    }

    private List<Long> otherMembers() {
        long self = environment.leadership().self();
        return services.members().ids().stream().filter(id -> id != self).toList();
    }

    private CompletableFuture<?> runAfter(Duration rest, Runnable step) {
        CompletableFuture<Void> rested = new CompletableFuture<>();
        try {
            var _ =
                    environment
                            .timers()
                            .schedule(
                                    () -> rested.complete(null),
                                    rest.toNanos(),
                                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopping) {
            return StoreError.STOPPED.failedFuture();
        }
        return rested.thenCompose(_ ->
                environment
                        .reads()
                        .submit(() -> {
                            step.run();
                            return true;
                        }));
    }
}
