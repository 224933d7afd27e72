package io.leme.store.consensus.ratis.peer;

import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.ratis.config.RatisSettings;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerListeners;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import io.leme.store.consensus.ratis.patch.AppendSerializer;
import io.leme.store.consensus.ratis.patch.FollowerCommit;
import io.leme.store.consensus.ratis.patch.VoteInterceptor;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ElectionTimers;
import org.apache.ratis.server.impl.LogWriteQueue;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.DefaultEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalAddress;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.unix.UnixChannelOption;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The server of the peer port: Ratis' protocol between servers and our [PeerService], nothing
/// else.
///
/// Ratis 3.3.0 would also serve client and administration calls there, from anybody: writes,
/// changes of the members, the deletion of the group. These services get a server of their own,
/// which listens inside this process only and has no method.
///
/// Test: `PeerPortTest`.
public final class PeerPort implements GrpcServices.Customizer, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerPort.class);
    private static final String RAFT_SERVICE = "ratis.grpc.RaftServerProtocolService";

    /// TLS 1.3 has only these, and settings don't restrict them.
    private static final List<String> TLS_13_CIPHER_SUITES =
            List.of(
                    "TLS_AES_128_GCM_SHA256",
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256");

    private static final Set<String> SERVED = Set.of(RAFT_SERVICE, PeerProtocol.SERVICE);

    private final ServerServiceDefinition service;
    private final long self;
    private final long cluster;
    private final Duration electionTimeout;
    private final PeerListeners listeners;

    /// If present, callers must show a certificate, except on the sockets that are plain text.
    private final Optional<PeerTls> tls;

    private final PeerTraffic traffic;
    private final AppendSerializer appends =
            new AppendSerializer(LogWriteQueue::size, LogWriteQueue::isHalfFull);
    private final VoteInterceptor votes = new VoteInterceptor(appends);
    private final FollowerCommit commits = new FollowerCommit();
    private final PeerCallExecutors threads = new PeerCallExecutors();
    private final EventLoopGroup unusedLoop = new DefaultEventLoopGroup(1);
    private Set<Long> former = Set.of();
    private volatile RaftServer.@Nullable Division division;

    /// @param traffic counts the calls
    public PeerPort(ServerServiceDefinition service, RatisSettings settings, PeerTraffic traffic) {
        this.traffic = traffic;
        this.service = service;
        this.self = settings.self();
        this.cluster = settings.cluster();
        this.electionTimeout = Duration.ofMillis(settings.timing().electionMillis());
        this.listeners = settings.listeners();
        this.tls = settings.tls();
    }

    /// Refuses Raft's calls from these members. Has to be called before the server is built.
    public void refuse(Set<Long> formerMembers) {
        former = formerMembers;
    }

    /// Called once, before the port opens.
    public void connect(RaftServer.Division ofThisMember) {
        votes.connect(ofThisMember);
        appends.connect(ofThisMember);
        commits.connect(ofThisMember);
        division = ofThisMember;
    }

    public FollowerCommit followerCommit() {
        return commits;
    }

    private void leaderDisconnected(long term) {
        RaftServer.Division known = division;
        if (known != null && known.getInfo().getCurrentTerm() == term) {
            ElectionTimers.leaderDisconnected(known, electionTimeout);
        }
    }

    @Override
    public NettyServerBuilder customize(
            NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        if (!types.contains(GrpcServices.Type.SERVER) || listeners.addresses().isEmpty()) {
            return NettyServerBuilder.forAddress(new LocalAddress(PeerPort.class))
                    .channelType(LocalServerChannel.class)
                    .bossEventLoopGroup(unusedLoop)
                    .workerEventLoopGroup(unusedLoop);
        }
        listeners.addresses().stream()
                .skip(1)
                .forEach(more ->
                        builder.addListenAddress(new InetSocketAddress(more.host(), more.port())));
        if (listeners.reusePort()) {
            builder.withOption(reusePortOption(), true);
        }
        tls.ifPresent(own -> secure(builder, own));
        return builder.executor(threads)
                .callExecutor(threads)
                .addService(service)
                .intercept(votes)
                .intercept(appends)
                .intercept(commits)
                .intercept(new LeaderStreams(this::leaderDisconnected))
                .intercept(new CallerInterceptor(traffic))
                .intercept(new RaftCallFilter(self, cluster, former, Ticker.SYSTEM))
                .addStreamTracerFactory(traffic)
                .intercept(new ServiceFilter(tls.isPresent() && listeners.plaintext().isEmpty()))
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
    }

    /// The addresses of the open port, with the ports that were chosen for port 0.
    public List<Address> addresses() {
        return BoundAddresses.of(listeners.addresses(), service);
    }

    /// gRPC uses epoll where it is available.
    private static ChannelOption<Boolean> reusePortOption() {
        return Epoll.isAvailable()
                ? UnixChannelOption.SO_REUSEPORT
                : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT);
    }

    /// Replaces the TLS that Ratis has set up for all sockets.
    private void secure(NettyServerBuilder builder, PeerTls own) {
        if (listeners.plaintext().containsAll(listeners.addresses())) {
            builder.protocolNegotiator(InternalProtocolNegotiators.serverPlaintext());
            return;
        }
        builder.protocolNegotiator(
                PeerTlsNegotiator.accepting(
                        listeners.plaintext(),
                        context(own),
                        new HandshakeFailureLog(LOG::warn, Ticker.SYSTEM)));
    }

    /// Sets whom to trust, and the configured versions and cipher suites.
    static SslContextBuilder restrict(SslContextBuilder builder, PeerTls tls) {
        if (!tls.cipherSuites().isEmpty()) {
            List<String> all = new ArrayList<>(tls.cipherSuites());
            all.addAll(TLS_13_CIPHER_SUITES);
            builder.ciphers(all, SupportedCipherSuiteFilter.INSTANCE);
        }
        return builder.protocols(tls.protocols()).trustManager(tls.trust());
    }

    private static SslContext context(PeerTls tls) {
        try {
            SslContextBuilder server = SslContextBuilder.forServer(tls.keys());
            return restrict(GrpcSslContexts.configure(server, SslProvider.JDK), tls)
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
        } catch (SSLException unusable) {
            throw new IllegalStateException("a certificate that was usable is not", unusable);
        }
    }

    @Override
    public void close() {
        threads.close();
        var _ = unusedLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    /// Refuses calls to other services, and callers without a required certificate.
    private record ServiceFilter(boolean needsCertificate) implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            String serviceName = call.getMethodDescriptor().getServiceName();
            if (serviceName == null || !SERVED.contains(serviceName)) {
                return refuse(call, "not a service of the peer port");
            }
            if (needsCertificate
                    && call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null) {
                return refuse(call, "peers must show a certificate");
            }
            return next.startCall(call, headers);
        }

        private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, String why) {
            call.close(Status.PERMISSION_DENIED.withDescription(why), new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }
}
