package io.leme.store.rpc;

import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.leme.store.base.Ticker;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.MemberSettings.Connections;
import io.leme.store.config.MemberSettings.Urls;
import io.leme.store.config.StoreSettings;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.store.rpc.call.MalformedRequests;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http.JsonGateway;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.telemetry.CallMetrics;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.service.LeaseOperations;
import io.leme.store.service.UsersAndRoles;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.maintenance.Alarms;
import io.leme.store.service.maintenance.MaintenanceOperations;
import io.leme.store.service.maintenance.MemberHealth;
import io.leme.store.service.maintenance.SnapshotArchives;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.store.watch.WatchHub;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The port for clients: gRPC and the other HTTP endpoints, on the same addresses.
///
/// Handlers run on the event loops themselves, without a hop to an executor; that is why none of
/// them may block.
public final class ClientPort implements AutoCloseable {
    /// The number of bytes that a connection may buffer for its socket. With Netty's 64 KiB, a
    /// large response would stop after every fourth frame until the kernel has taken them.
    private static final WriteBufferWaterMark WRITE_BUFFER =
            new WriteBufferWaterMark(256 * 1024, 512 * 1024);

    private static final Duration STREAM_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(1500);

    private final Server server;
    private final EventLoopGroup accepting;
    private final EventLoopGroup loops;
    private final OpenStreams streams;
    private final List<LoopbackServer> loopbacks;
    private final Function<String, LoopbackServer> inProcess;
    private final ChannelGroup metricsPorts =
            new DefaultChannelGroup("metrics", GlobalEventExecutor.INSTANCE);

    /// The services behind the port.
    public record Services(
            KeyValueOperations keyValues,
            LeaseOperations leases,
            Members members,
            Upkeep upkeep,
            MemberHealth health,
            WatchHub watches,
            UsersAndRoles accounts,
            CallerAuthenticator callers) {}

    /// The services that maintain the member.
    public record Upkeep(
            MaintenanceOperations maintenance,
            Alarms alarms,
            SpaceQuota quota,
            SnapshotArchives backups) {}

    private ClientPort(
            Server server,
            EventLoopGroup accepting,
            EventLoopGroup loops,
            OpenStreams streams,
            List<LoopbackServer> loopbacks,
            Function<String, LoopbackServer> inProcess) {
        this.server = server;
        this.accepting = accepting;
        this.loops = loops;
        this.streams = streams;
        this.loopbacks = loopbacks;
        this.inProcess = inProcess;
    }

    /// Listens on all client URLs.
    ///
    /// @throws ConfigException when it cannot listen on one of them
    public static ClientPort open(
            StoreSettings settings, Services services, PortEnvironment environment) {
        OpenStreams streams =
                new OpenStreams(
                        environment.leadership(),
                        Ticker.SYSTEM,
                        settings.cluster().electionTimeout());
        GrpcServices grpc = new GrpcServices(settings, services, environment, streams);
        ResponseBufferAllocator buffers = ResponseBufferAllocator.sizedForMemory();
        List<ServerServiceDefinition> basic = grpc.basic(buffers::isFull);
        List<LoopbackServer> loopbacks = new CopyOnWriteArrayList<>();
        loopbacks.add(grpc.recipeLoopback(basic));
        List<ServerServiceDefinition> definitions =
                GrpcServices.withRecipes(basic, loopbacks.getFirst());

        NettyServerBuilder builder = builder(settings, buffers);
        List<ServerServiceDefinition> guarded =
                definitions.stream().map(MalformedRequests::guarded).toList();
        guarded.forEach(builder::addService);
        CallMetrics metrics = grpc.metrics(definitions);
        CallTraffic traffic = metrics.traffic(environment.metrics());
        builder.addStreamTracerFactory(traffic);
        List<ServerInterceptor> common = grpc.interceptors(definitions, metrics);
        List<ServerInterceptor> interceptors = grpc.authorization(CommonName::of);
        interceptors.addAll(common);
        interceptors.forEach(builder::intercept);

        Optional<LoopbackServer> gateway =
                settings.member().connections().jsonGateway()
                        ? Optional.of(grpc.gatewayLoopback(definitions))
                        : Optional.empty();
        gateway.ifPresent(loopbacks::add);
        HttpEndpoints endpoints =
                endpoints(
                        services,
                        environment,
                        gateway.map(loopback -> gateway(settings, services, loopback)));
        EventLoopGroup accepting = group("client-accept", 1);
        EventLoopGroup loops = group("client-loop", Runtime.getRuntime().availableProcessors());
        grpc.register(loops);
        environment.answers().addEventLoops(loops);
        Server server =
                builder.bossEventLoopGroup(accepting)
                        .workerEventLoopGroup(loops)
                        .protocolNegotiator(
                                new PortNegotiator(
                                        settings.member().security().client().map(ServerTls::of),
                                        endpoints,
                                        traffic,
                                        new UnaryMethods(guarded, interceptors, traffic),
                                        grpc.inboundLimits()))
                        .build();
        Function<String, LoopbackServer> inProcess =
                commonName -> grpc.inProcess(definitions, common, commonName);
        ClientPort port = new ClientPort(server, accepting, loops, streams, loopbacks, inProcess);
        port.start(settings.member().urls(), endpoints(services, environment, Optional.empty()));
        port.checkStreams(environment);
        return port;
    }

    private static HttpEndpoints endpoints(
            Services services, PortEnvironment environment, Optional<JsonGateway> gateway) {
        return new HttpEndpoints(
                services.health(), environment.metrics()::scrape, environment.reads(), gateway);
    }

    private static JsonGateway gateway(
            StoreSettings settings, Services services, LoopbackServer loopback) {
        boolean certificatesNameUsers = settings.member().security().certificatesNameUsers();
        return new JsonGateway(
                loopback.channel(), () -> certificatesNameUsers && services.callers().isAuthOn());
    }

    /// Serves clients in this JVM without a network. Their calls pass the same checks as those of
    /// the port.
    ///
    /// @param commonName identifies these clients, as a certificate with this name does on the port
    /// @return the name of the in-process server
    public String openInProcess(String commonName) {
        LoopbackServer opened = inProcess.apply(commonName);
        loopbacks.add(opened);
        return opened.name();
    }

    /// The ports that the server listens on, in the order of the URLs.
    public List<Integer> ports() {
        return server.getListenSockets().stream()
                .map(address -> ((InetSocketAddress) address).getPort())
                .toList();
    }

    @Override
    public void close() {
        streams.endAll();
        var _ = metricsPorts.close();
        loopbacks.forEach(LoopbackServer::close);
        server.shutdown();
        try {
            if (!server.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException interrupted) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
        var _ = accepting.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    }

    private void start(Urls urls, HttpEndpoints endpoints) {
        boolean started = false;
        try {
            server.start();
            MetricsPort.open(urls.listenMetrics(), endpoints, accepting, loops, metricsPorts);
            started = true;
        } catch (IOException failure) {
            Throwable cause = Optional.ofNullable(failure.getCause()).orElse(failure);
            throw new InvalidSettingsException(
                    List.of(
                            "--listen-client-urls: cannot listen on "
                                    + urls.listenClient()
                                    + ": "
                                    + cause.getMessage()));
        } finally {
            if (!started) {
                server.shutdownNow();
                var _ = metricsPorts.close();
                var _ = loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
                var _ = accepting.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void checkStreams(PortEnvironment environment) {
        long millis = STREAM_CHECK_INTERVAL.toMillis();
        var _ =
                environment
                        .timers()
                        .scheduleWithFixedDelay(
                                streams::check, millis, millis, TimeUnit.MILLISECONDS);
    }

    private static NettyServerBuilder builder(
            StoreSettings settings, ResponseBufferAllocator buffers) {
        List<URI> urls = settings.member().urls().listenClient();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address(urls.getFirst()));
        urls.stream().skip(1).map(ClientPort::address).forEach(builder::addListenAddress);
        Connections connections = settings.member().connections();
        if (connections.pingAfter().isPositive() && connections.pingTimeout().isPositive()) {
            builder.keepAliveTime(connections.pingAfter().toMillis(), TimeUnit.MILLISECONDS)
                    .keepAliveTimeout(connections.pingTimeout().toMillis(), TimeUnit.MILLISECONDS);
        }
        return builder.channelType(NioServerSocketChannel.class)
                .directExecutor()
                .withChildOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_BUFFER)
                .withChildOption(ChannelOption.ALLOCATOR, buffers)
                .maxInboundMessageSize(GrpcServices.maxMessageBytes(settings))
                .maxConcurrentCallsPerConnection(connections.maxStreams())
                .permitKeepAliveTime(connections.shortestPing().toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    private static EventLoopGroup group(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    static InetSocketAddress address(URI url) {
        String host = url.getHost();
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        return new InetSocketAddress(bare, url.getPort());
    }
}
