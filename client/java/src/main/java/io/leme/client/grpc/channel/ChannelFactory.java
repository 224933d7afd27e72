package io.leme.client.grpc.channel;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.leme.client.config.CallObserver;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.Timing;
import io.leme.client.config.TlsMaterial;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the gRPC channels of one client, with its TLS and keepalive settings.
final class ChannelFactory implements AutoCloseable {

    /// Ranges may be rare, and a firewall may silently drop a connection without calls or pings.
    private static final Duration RANGES_IDLE_TIMEOUT = Duration.ofMinutes(1);

    private final ClientSettings settings;
    private final Map<Lane, EventLoopGroup> ownLoops = new EnumMap<>(Lane.class);
    private final ClusterPin pin;
    private final @Nullable ReloadingTlsCredentials tlsCredentials;
    private final @Nullable UserAuthentication authentication;

    private enum Lane {
        REQUESTS,
        RANGES,
        WATCHES,
        RELAYS
    }

    /// @throws IllegalArgumentException if TLS files can't be read
    ChannelFactory(
            ClientSettings settings,
            ScheduledExecutorService timer,
            @Nullable UserAuthentication authentication) {
        this.settings = settings;
        this.pin = new ClusterPin(settings);
        this.authentication = authentication;
        this.tlsCredentials = needsTls(settings) ? loadCredentials(settings, timer) : null;
    }

    private static boolean needsTls(ClientSettings settings) {
        return settings.tls() != null
                || settings.endpoints().stream()
                        .anyMatch(endpoint -> endpoint.security() == Endpoint.Security.TLS);
    }

    private static ReloadingTlsCredentials loadCredentials(
            ClientSettings settings, ScheduledExecutorService timer) {
        TlsMaterial configured = settings.tls();
        TlsMaterial material = configured == null ? TlsMaterial.platform() : configured;
        try {
            return new ReloadingTlsCredentials(material, timer);
        } catch (IOException | GeneralSecurityException unreadable) {
            throw new IllegalArgumentException(
                    "the TLS files can't be read: " + unreadable, unreadable);
        }
    }

    EndpointChannel.Lanes lanes(Endpoint endpoint, OpenCalls calls, int requestConnections) {
        Supplier<ManagedChannel> next = () -> channel(endpoint, calls, Lane.REQUESTS);
        return requestConnections == 0
                ? EndpointChannel.Lanes.shared(next.get())
                : new EndpointChannel.Lanes(
                        Stream.generate(next).limit(requestConnections).toList(),
                        channel(endpoint, calls, Lane.RANGES),
                        channel(endpoint, calls, Lane.WATCHES),
                        channel(endpoint, calls, Lane.RELAYS));
    }

    /// Does not limit the size of responses, as etcd's own client: the limit of the request bounds
    /// them.
    private ManagedChannel channel(Endpoint endpoint, OpenCalls calls, Lane lane) {
        List<ClientInterceptor> interceptors = interceptors(endpoint, calls);
        return endpoint.security() == Endpoint.Security.IN_PROCESS
                ? inProcess(endpoint, interceptors)
                : overNetwork(endpoint, interceptors, lane);
    }

    /// The last one comes first to a call: the observer sees the requests for tokens too.
    private List<ClientInterceptor> interceptors(Endpoint endpoint, OpenCalls calls) {
        List<ClientInterceptor> interceptors = new ArrayList<>();
        if (settings.endpoints().size() > 1) {
            interceptors.add(pin.interceptor(endpoint));
        }
        CallObserver observer = settings.observer();
        if (observer != null) {
            interceptors.add(new CallObservation(observer, endpoint));
        }
        if (authentication != null) {
            interceptors.add(authentication.interceptor(calls));
        }
        if (!settings.namespace().isEmpty()) {
            interceptors.add(new KeyNamespace(settings.namespace()));
        }
        return interceptors;
    }

    /// Responses arrive on gRPC's own threads, because the server sends them while it holds locks.
    private ManagedChannel inProcess(Endpoint endpoint, List<ClientInterceptor> interceptors) {
        return InProcessChannelBuilder.forName(endpoint.host())
                .intercept(interceptors)
                .userAgent(settings.userAgent())
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    private ManagedChannel overNetwork(
            Endpoint endpoint, List<ClientInterceptor> interceptors, Lane lane) {
        Timing timing = settings.timing();
        ManagedChannel channel =
                builder(endpoint, lane)
                        .directExecutor()
                        .intercept(interceptors)
                        .userAgent(settings.userAgent())
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .keepAliveTime(timing.keepAliveTime().toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(
                                timing.keepAliveTimeout().toMillis(), TimeUnit.MILLISECONDS)
                        .withOption(
                                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                Math.toIntExact(timing.connectTimeout().toMillis()))
                        .build();
        if (tlsCredentials != null) {
            // A store may drop the CA of the old certificate, and with it the calls in flight.
            tlsCredentials.onNewIdentity(channel::enterIdle);
        }
        return channel;
    }

    /// Gives ranges and watches an event loop each, because gRPC assigns its few loops round-robin,
    /// and a request would wait while its loop reads a large response.
    private NettyChannelBuilder builder(Endpoint endpoint, Lane lane) {
        NettyChannelBuilder builder = builder(endpoint);
        TlsMaterial tls = settings.tls();
        String name = tls == null ? null : tls.serverName();
        if (name != null) {
            builder.overrideAuthority(
                    new Endpoint(name, endpoint.port(), endpoint.security()).authority());
        }
        if (lane == Lane.RANGES) {
            builder.idleTimeout(RANGES_IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        if (lane == Lane.RELAYS) {
            builder.flowControlWindow(EndpointChannel.RELAY_WINDOW_BYTES);
        }
        return lane == Lane.REQUESTS
                ? builder
                : builder.channelType(NioSocketChannel.class)
                        .eventLoopGroup(ownLoops.computeIfAbsent(lane, ChannelFactory::newLoop));
    }

    @SuppressWarnings("deprecation") // The successor registers a resolver for the whole JVM.
    private NettyChannelBuilder builder(Endpoint endpoint) {
        ChannelCredentials credentials = credentials(endpoint);
        return HostResolver.isNeededFor(endpoint)
                ? NettyChannelBuilder.forTarget("dns:///" + endpoint.authority(), credentials)
                        .nameResolverFactory(HostResolver.factory(endpoint))
                : NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port(), credentials);
    }

    @SuppressWarnings("deprecation") // Netty 4.1, which a user may have, lacks the successor.
    private static EventLoopGroup newLoop(Lane lane) {
        return new NioEventLoopGroup(
                1, ClientExecutors.networkThreads(lane.name().toLowerCase(Locale.ROOT)));
    }

    /// Whether the endpoint is reached over the network without TLS.
    boolean isPlaintext(Endpoint endpoint) {
        return endpoint.security() != Endpoint.Security.IN_PROCESS
                && credentials(endpoint) instanceof InsecureChannelCredentials;
    }

    private ChannelCredentials credentials(Endpoint endpoint) {
        ReloadingTlsCredentials tls = tlsCredentials;
        return switch (endpoint.security()) {
            case PLAIN, IN_PROCESS -> InsecureChannelCredentials.create();
            case TLS, AS_CLIENT ->
                    tls == null ? InsecureChannelCredentials.create() : tls.credentials();
        };
    }

    @Override
    public void close() {
        for (EventLoopGroup loop : ownLoops.values()) {
            var unused = loop.shutdownGracefully();
        }
        if (tlsCredentials != null) {
            tlsCredentials.close();
        }
    }

    /// Tells a [CallObserver] about the calls to one endpoint. What it throws is only logged.
    record CallObservation(CallObserver observer, Endpoint endpoint) implements ClientInterceptor {
        private static final Logger LOG = LoggerFactory.getLogger(CallObservation.class);

        @Override
        public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
                MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
            if (ReadProbe.isProbe(options)) {
                return next.newCall(method, options);
            }
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<RespT> listener, Metadata headers) {
                    Listener<RespT> told = listener;
                    try {
                        CallObserver.Call observed =
                                Objects.requireNonNull(
                                        observer.start(method.getFullMethodName(), endpoint));
                        told = new ObservedListener<>(listener, observed);
                        observed.headers()
                                .forEach((name, value) ->
                                        headers.put(
                                                Metadata.Key.of(
                                                        name, Metadata.ASCII_STRING_MARSHALLER),
                                                value));
                    } catch (RuntimeException | AssertionError thrown) {
                        LOG.warn("the observer threw an exception", thrown);
                    }
                    super.start(told, headers);
                }
            };
        }

        private static final class ObservedListener<T>
                extends SimpleForwardingClientCallListener<T> {
            private final CallObserver.Call observed;

            ObservedListener(ClientCall.Listener<T> listener, CallObserver.Call observed) {
                super(listener);
                this.observed = observed;
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                try {
                    observed.end(status.isOk() ? null : StoreExceptions.code(status));
                } catch (RuntimeException | Error thrown) {
                    LOG.warn("the observer threw an exception", thrown);
                }
                super.onClose(status, trailers);
            }
        }
    }
}
