package io.leme.store.rpc;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.leme.common.lifecycle.Waiting;
import io.leme.common.net.ConnectionFailure;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.SocketUrl;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A connection to one member, of a command or of a standby. Thread-safe.
public final class MemberConnection implements AutoCloseable {
    static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);

    private static final int WINDOW_BYTES = 8 << 20;
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    /// gRPC reports these without a cause.
    private static final Pattern CLOSED_BY_PEER =
            Pattern.compile("Network closed|Connection closed|GOAWAY|RST_STREAM");

    private final SnapshotDownload.Member member;
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("member-connection"), NioIoHandler.newFactory());
    private final ManagedChannel channel;
    private volatile Metadata headers = new Metadata();

    /// Connects with the first call.
    public MemberConnection(SnapshotDownload.Member member) throws IOException {
        this(member, _ -> {});
    }

    private MemberConnection(SnapshotDownload.Member member, Consumer<ChannelPipeline> sockets)
            throws IOException {
        this.member = member;
        try {
            this.channel = open(sockets);
        } catch (IOException | RuntimeException failure) {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw failure;
        }
    }

    /// All its calls reach one process. When that connection has ended they fail with a
    /// [ConnectException], because another member may have the address now.
    public static MemberConnection once(SnapshotDownload.Member member) throws IOException {
        var connected = new AtomicBoolean();
        return new MemberConnection(
                member, socket -> socket.addFirst(new FirstConnection(connected)));
    }

    /// Connects to the first member that takes the credentials and reaches a leader.
    ///
    /// @throws IOException with a line for each member, when none does
    static MemberConnection toFirstAvailable(List<SnapshotDownload.Member> members)
            throws IOException {
        return toFirstAvailable(
                members,
                channel ->
                        LeaseGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(probeTimeout(members))
                                .leaseTimeToLive(LeaseTimeToLiveRequest.getDefaultInstance()));
    }

    /// Returns a short timeout if another member can be tried, and a long one otherwise.
    public static Duration probeTimeout(List<SnapshotDownload.Member> members) {
        return members.size() == 1 ? CALL_TIMEOUT : LOGIN_TIMEOUT;
    }

    /// @param probe a call that needs a leader
    public static MemberConnection toFirstAvailable(
            List<SnapshotDownload.Member> members, Function<Channel, ?> probe) throws IOException {
        List<String> problems = new ArrayList<>();
        for (SnapshotDownload.Member member : members) {
            var connection = new MemberConnection(member);
            try {
                connection.logIn();
                var _ = probe.apply(connection.channel());
                return connection;
            } catch (StatusRuntimeException refused) {
                connection.close();
                problems.add(String.valueOf(connection.failure(refused).getMessage()));
            }
        }
        throw new IOException(String.join("\n", problems));
    }

    public SnapshotDownload.Member member() {
        return member;
    }

    /// Its calls have the headers of the last [#logIn].
    public Channel channel() {
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    IOException failure(StatusRuntimeException refused) {
        String text = describe(refused);
        String hint =
                text.equals(ConnectionFailure.CLOSED)
                        ? "; if it runs, check http:// or https://, and the client certificate"
                        : "";
        return new IOException(member.endpoint() + ": " + text + hint, refused);
    }

    /// The member's own text, or plain words for a failed connection.
    public static String describe(StatusRuntimeException failure) {
        Status status = failure.getStatus();
        String text = Objects.toString(status.getDescription(), status.getCode().name());
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return ConnectionFailure.SILENT;
        }
        if (status.getCause() != null) {
            return ConnectionFailure.describe(failure);
        }
        return CLOSED_BY_PEER.matcher(text).find() ? ConnectionFailure.CLOSED : text;
    }

    /// Gets a new token, if there is an account. Returns the headers of further calls, to which the
    /// caller may add.
    public Metadata logIn() {
        var next = new Metadata();
        member.account()
                .flatMap(this::token)
                .ifPresent(token -> next.put(CallerCredentials.TOKEN, token));
        headers = next;
        return next;
    }

    /// Empty if the store has no authentication: etcd's clients go on without a token then.
    private Optional<String> token(Login account) {
        var request =
                AuthenticateRequest.newBuilder()
                        .setName(account.user())
                        .setPassword(account.password());
        try {
            return Optional.of(
                    AuthGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(LOGIN_TIMEOUT)
                            .authenticate(request.build())
                            .getToken());
        } catch (StatusRuntimeException refused) {
            if (StoreError.AUTH_NOT_ENABLED.text().equals(refused.getStatus().getDescription())) {
                return Optional.empty();
            }
            throw refused;
        }
    }

    private ManagedChannel open(Consumer<ChannelPipeline> sockets) throws IOException {
        var socket = new SocketUrl(member.endpoint());
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(ListenSocket.address(member.endpoint()))
                        .eventLoopGroup(loop)
                        .directExecutor()
                        .disableRetry()
                        // Fixed, because gRPC would otherwise measure the bandwidth with a ping
                        // after most responses.
                        .flowControlWindow(WINDOW_BYTES);
        if (socket.unixPath().isPresent()) {
            builder.channelFactory(
                            () -> prepared(new NioDomainSocketChannel(), sockets),
                            UnixDomainSocketAddress.class)
                    .withOption(ChannelOption.SO_KEEPALIVE, null)
                    .overrideAuthority("localhost");
        } else {
            builder.channelFactory(() -> prepared(new NioSocketChannel(), sockets));
        }
        if (!socket.isSecure()) {
            return builder.usePlaintext().build();
        }
        try {
            SslContextBuilder tls = GrpcSslContexts.forClient();
            tls.trustManager(RestrictedTrustManager.ofServers(member.authority()));
            if (member.certificate().isPresent()) {
                tls.keyManager(member.certificate().get().keyManager());
            }
            return builder.sslContext(tls.build()).build();
        } catch (IllegalArgumentException unusable) {
            throw new IOException("cannot use the certificates: " + unusable.getMessage());
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        Thread.startVirtualThread(this::endLoop);
    }

    /// The loop outlives the channel, because cancelled calls release their buffers on it.
    private void endLoop() {
        Waiting.unlessInterrupted(() -> channel.awaitTermination(5, TimeUnit.SECONDS));
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private static AbstractChannel prepared(
            AbstractChannel socket, Consumer<ChannelPipeline> sockets) {
        sockets.accept(socket.pipeline());
        return socket;
    }

    /// Lets its socket connect only if no earlier one has.
    private static final class FirstConnection extends ChannelDuplexHandler {
        private final AtomicBoolean connected;

        FirstConnection(AtomicBoolean connected) {
            this.connected = connected;
        }

        @Override
        public void connect(
                ChannelHandlerContext context,
                SocketAddress remote,
                SocketAddress local,
                ChannelPromise promise)
                throws Exception {
            if (connected.get()) {
                throw new ConnectException("the connection has ended");
            }
            super.connect(context, remote, local, promise);
        }

        @Override
        public void channelActive(ChannelHandlerContext context) throws Exception {
            connected.set(true);
            super.channelActive(context);
        }
    }
}
