package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.Flags;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.metric.NoopMeterRegistry;
import com.linecorp.armeria.common.util.EventLoopGroups;
import com.linecorp.armeria.common.util.TransportType;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServerErrorHandler;
import com.linecorp.armeria.server.ServerPort;
import com.linecorp.armeria.server.ServiceConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.common.process.ProcessMetric;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.StatusReply;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The HTTPS server: HTTP/1.1 and HTTP/2, with optional client certificates.
///
/// On close, watches end first, so that their clients reconnect elsewhere; then requests in
/// progress complete, as [io.leme.gateway.config.ShutdownSettings] says.
public final class ArmeriaServer implements AutoCloseable {
    /// The largest request body, as in kube-apiserver.
    static final int MAX_BODY_BYTES = 3 * 1024 * 1024;

    /// Armeria cuts off larger requests, which over HTTP/2 leaves the client without a response.
    /// Bodies between both limits are read and then refused with a Status.
    private static final int MAX_READ_BYTES = 2 * MAX_BODY_BYTES;

    private static final int MAX_REQUEST_LINE = 64 * 1024;
    private static final int MAX_HEADER = 64 * 1024;

    /// The bytes that a request may send before its body is read. The window of a connection has
    /// room for all its streams, so that those that wait for memory don't block the others, and as
    /// much again, because it is renewed only when half of it has been read.
    static final int WINDOW_BYTES = 64 * 1024;

    /// The memory of an idle connection, with its state of TLS.
    private static final int CONNECTION_BYTES = 32 * 1024;

    /// A connection that resets more streams is closed. etcd's clients reset one for each lock that
    /// they have waited for, so Armeria's 400 a minute are too few.
    private static final int MAX_RESETS = 10_000;

    private static final int RESET_WINDOW_SECONDS = 10;

    /// A refusal may be sent before its request's body has arrived. Armeria would reset the stream
    /// at once, and Java's HTTP client would report that instead of the response.
    private static final Duration LATE_BODY_WAIT = Duration.ofSeconds(1);

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_QUIET_PERIOD = Duration.ofMillis(50);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration EVENT_LOOP_QUIET_PERIOD = Duration.ofSeconds(1);
    private static final Duration CLOSED_POLL = Duration.ofMillis(5);
    private static final int EVENT_LOOPS = Math.max(2, Runtime.getRuntime().availableProcessors());

    private final Server server;
    private final ArmeriaService service;
    private final ExecutorService workers;

    /// The listening sockets. They are closed before the drain, as in kube-apiserver, so that
    /// clients reconnect to another gateway. Armeria would close them last.
    private final Set<Channel> listeners;

    private final EventLoopGroup eventLoops;
    private final TlsTermination tls;
    private volatile TlsSettings currentTls;

    private ArmeriaServer(
            Server server,
            ArmeriaService service,
            ExecutorService workers,
            EventLoopGroup eventLoops,
            Set<Channel> listeners,
            TlsTermination tls,
            TlsSettings currentTls) {
        this.listeners = listeners;
        this.server = server;
        this.service = service;
        this.workers = workers;
        this.eventLoops = eventLoops;
        this.tls = tls;
        this.currentTls = currentTls;
    }

    /// Opens the port and starts to serve requests.
    ///
    /// @param address port 0 selects any free port
    /// @throws IOException if the port can't be opened
    public static ArmeriaServer start(
            InetSocketAddress address,
            TlsSettings settings,
            ServingSettings serving,
            Handler handler,
            MemoryBudget memory,
            KeyServing keys)
            throws IOException {
        var tls = new TlsTermination(settings, serving.connections().tls());
        ExecutorService workers =
                Executors.newThreadPerTaskExecutor(
                        Thread.ofVirtual().name("request-", 0).factory());
        var service = new ArmeriaService(handler, workers, memory.requests(), serving, keys);
        EventLoopGroup eventLoops = EventLoopGroups.newEventLoopGroup(EVENT_LOOPS, "http");
        ServerBuilder builder =
                Server.builder()
                        .http(address)
                        .maxNumConnections(
                                maxConnections(
                                        memory.totalBytes(), ProcessMetric.maxFileDescriptors()));
        Set<Channel> listeners = ConcurrentHashMap.newKeySet();
        builder.childChannelPipelineCustomizer(pipeline -> {
            if (!serving.shutdown().sendRetryAfter()) {
                listeners.add(pipeline.channel().parent());
            }
            if (!keys.isServed()) {
                pipeline.addFirst(new PrefaceDelay(keys));
            }
            tls.install(pipeline, new KeyTargets(service::extendHttp2));
        });
        configure(builder, service, eventLoops);
        configure(builder, serving.connections());
        Server server = builder.build();
        try {
            server.start().join();
        } catch (CompletionException e) {
            workers.shutdownNow();
            stop(eventLoops);
            var _ = server.closeAsync();
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException("can't listen on " + address + ": " + e.getCause(), e);
        }
        return new ArmeriaServer(server, service, workers, eventLoops, listeners, tls, settings);
    }

    /// Replaces the certificates for new connections. Open connections keep theirs.
    public void updateTls(TlsSettings settings) {
        if (!settings.equals(currentTls)) {
            tls.update(settings);
            currentTls = settings;
        }
    }

    /// The address that the server listens on.
    public InetSocketAddress address() {
        ServerPort port = server.activePort();
        if (port == null) {
            throw new IllegalStateException("the server has stopped");
        }
        return port.localAddress();
    }

    @Override
    public void close() {
        listeners.forEach(each -> each.close().awaitUninterruptibly());
        service.drain();
        awaitClosed(server.stop());
        workers.shutdownNow();
        stop(eventLoops);
    }

    /// Waits until the port and all connections are closed. Armeria's own future completes two
    /// seconds later, after the quiet period of the thread that accepts connections.
    private void awaitClosed(CompletableFuture<Void> stopped) {
        var limit = new WaitLimit(STOP_TIMEOUT);
        while (!stopped.isDone() && !limit.isOver()) {
            if (server.activePorts().isEmpty() && server.numConnections() == 0) {
                return;
            }
            LockSupport.parkNanos(CLOSED_POLL.toNanos());
        }
    }

    /// Shuts the event loops down. Their quiet period is for connections that were accepted while
    /// the port was closing: they are still registered, and then closed, instead of left hanging.
    private static void stop(EventLoopGroup eventLoops) {
        var _ =
                eventLoops.shutdownGracefully(
                        EVENT_LOOP_QUIET_PERIOD.toMillis(),
                        STOP_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    private static void configure(ServerBuilder builder, ConnectionSettings settings) {
        long window = 2L * settings.maxStreams() * WINDOW_BYTES;
        builder.http2MaxStreamsPerConnection(settings.maxStreams())
                .http2InitialConnectionWindowSize((int) Math.min(window, Integer.MAX_VALUE));
        if (settings.shareAddress()) {
            builder.channelOption(ChannelOption.SO_REUSEADDR, true);
        }
        if (settings.sharePort()) {
            builder.channelOption(
                    Flags.transportType() == TransportType.NIO
                            ? NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT)
                            : UnixChannelOption.SO_REUSEPORT,
                    true);
        }
    }

    private static void configure(
            ServerBuilder builder, ArmeriaService service, EventLoopGroup eventLoops) {
        builder.workerGroup(eventLoops, false)
                .maxRequestLength(MAX_READ_BYTES)
                .requestTimeout(Duration.ZERO)
                .requestAutoAbortDelay(LATE_BODY_WAIT)
                .idleTimeout(IDLE_TIMEOUT)
                .http1MaxInitialLineLength(MAX_REQUEST_LINE)
                .http1MaxHeaderSize(MAX_HEADER)
                .http2MaxHeaderListSize(MAX_HEADER)
                .http2InitialStreamWindowSize(WINDOW_BYTES)
                .http2MaxResetFramesPerWindow(MAX_RESETS, RESET_WINDOW_SECONDS)
                // It would warn of calls that their clients have cancelled.
                .unloggedExceptionsReportInterval(Duration.ZERO)
                .gracefulShutdownTimeout(STOP_QUIET_PERIOD, STOP_TIMEOUT)
                .meterRegistry(NoopMeterRegistry.get())
                .disableServerHeader()
                .errorHandler(new ArmeriaErrorHandler())
                .serviceUnder("/", service);
    }

    /// Writes Status bodies for requests that Armeria refuses before they reach the gateway's code,
    /// such as malformed request lines and bodies that are too large.
    static final class ArmeriaErrorHandler implements ServerErrorHandler {
        @Override
        public @Nullable HttpResponse onServiceException(
                ServiceRequestContext context, Throwable cause) {
            return null;
        }

        @Override
        public AggregatedHttpResponse renderStatus(
                @Nullable ServiceRequestContext context,
                ServiceConfig config,
                @Nullable RequestHeaders headers,
                HttpStatus status,
                @Nullable String description,
                @Nullable Throwable cause) {
            byte[] body = StatusReply.json(status(status, description)).body();
            return AggregatedHttpResponse.of(status, MediaType.JSON, body);
        }

        private static ApiStatus status(HttpStatus status, @Nullable String description) {
            if (status.code() == StatusReason.REQUEST_ENTITY_TOO_LARGE.code()) {
                return ApiErrors.tooLarge(RequestBodyReader.TOO_LARGE).status();
            }
            if (status.code() == StatusReason.METHOD_NOT_ALLOWED.code()) {
                return RouteErrors.methodNotAllowed().status();
            }
            String text = description == null ? status.reasonPhrase() : description;
            for (StatusReason reason : StatusReason.values()) {
                if (reason.code() == status.code()) {
                    return ApiStatus.failure(reason, text, StatusDetails.NONE);
                }
            }
            return new ApiStatus(false, status.code(), "", text, StatusDetails.NONE, "");
        }
    }

    /// Leaves half of the descriptors to outbound connections, and to a member in this process.
    static int maxConnections(long budgetBytes, long descriptors) {
        return (int) Math.min(budgetBytes / CONNECTION_BYTES, descriptors / 2);
    }
}
