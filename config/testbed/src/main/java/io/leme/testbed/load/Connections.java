package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.leme.common.lifecycle.Waiting;
import io.leme.common.pem.PemFile;
import io.leme.common.tls.Identity;
import io.leme.common.tls.IdentityKeyManager;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// A fixed number of gRPC connections, assigned to the endpoints in turn. Callbacks run on the
/// event loop of the connection; there are as many event loops as processors.
public final class Connections implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = Integer.MAX_VALUE;

    private final Target target;
    private final EventLoopGroup loops;
    private final List<ManagedChannel> channels;

    private Connections(Target target, int count, ClientInterceptor... interceptors) {
        int threads = Math.min(count, Runtime.getRuntime().availableProcessors());
        var names = new DefaultThreadFactory("bench-loop", true);
        this.target = target;
        this.loops = new MultiThreadIoEventLoopGroup(threads, names, NioIoHandler.newFactory());
        this.channels = IntStream.range(0, count).mapToObj(i -> channel(i, interceptors)).toList();
    }

    public static Connections open(Target target, int count, ClientInterceptor... interceptors) {
        return new Connections(target, count, interceptors);
    }

    /// The number of endpoints that have a connection.
    int servers() {
        return Math.min(channels.size(), target.endpoints().size());
    }

    /// The endpoint of the connection with this number.
    public URI endpoint(int number) {
        return target.endpoints().get(number % target.endpoints().size());
    }

    private ManagedChannel channel(int number, ClientInterceptor... interceptors) {
        URI endpoint = endpoint(number);
        var headers = new Metadata();
        headers()
                .forEach((name, value) ->
                        headers.put(
                                Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(endpoint.getHost(), endpoint.getPort())
                        .channelType(NioSocketChannel.class)
                        .eventLoopGroup(loops)
                        .directExecutor()
                        .disableRetry()
                        .intercept(interceptors)
                        .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                        .maxInboundMessageSize(MAX_RESPONSE_BYTES);
        return tls(number).map(builder::sslContext).orElseGet(builder::usePlaintext).build();
    }

    /// The TLS settings for that endpoint; empty for plaintext.
    public Optional<SslContext> tls(int number) {
        if (!"https".equals(endpoint(number).getScheme())) {
            return Optional.empty();
        }
        SslContextBuilder tls = GrpcSslContexts.forClient();
        try {
            if (target.tls().isPresent()) {
                addFiles(tls, target.tls().get());
            }
            return Optional.of(tls.build());
        } catch (IOException e) {
            throw new UncheckedIOException("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    private static void addFiles(SslContextBuilder tls, Target.Tls files) throws IOException {
        tls.trustManager(new PemFile(files.trustedCa()).certificates());
        if (files.certificate().isPresent() && files.key().isPresent()) {
            var identity =
                    new Identity(
                            new PemFile(files.certificate().get()).certificates(),
                            new PemFile(files.key().get()).privateKey());
            if (!identity.isPair()) {
                throw new IOException(
                        files.key().get() + " is not the key of " + files.certificate().get());
            }
            tls.keyManager(new IdentityKeyManager(identity));
        }
    }

    public Map<String, String> headers() {
        return target.headers();
    }

    public EventLoopGroup eventLoops() {
        return loops;
    }

    public int size() {
        return channels.size();
    }

    public Channel get(long number) {
        return channels.get((int) (number % channels.size()));
    }

    /// Blocking calls on the first connection.
    public KVGrpc.KVBlockingStub kv(Duration timeout) {
        return KVGrpc.newBlockingStub(get(0)).withDeadlineAfter(timeout);
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance(Duration timeout) {
        return MaintenanceGrpc.newBlockingStub(get(0)).withDeadlineAfter(timeout);
    }

    /// Deletes the keys from number `from` to before `end` in one revision, and returns their
    /// count.
    public long delete(KeyGenerator keys, int from, int end, Duration timeout) {
        var request =
                DeleteRangeRequest.newBuilder().setKey(keys.at(from)).setRangeEnd(keys.at(end));
        return kv(timeout).deleteRange(request.build()).getDeleted();
    }

    /// Returns when the first member has physically deleted the compacted revisions.
    public void compact(long revision, Duration timeout) {
        var request = CompactionRequest.newBuilder().setRevision(revision).setPhysical(true);
        var _ = kv(timeout).compact(request.build());
    }

    /// The revision of the store, from a linearizable read on the first connection.
    public long revision(Duration timeout) {
        var any = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();
        return kv(timeout).range(any).getHeader().getRevision();
    }

    /// Sends the requests of a load on these connections to connected servers in turn, as etcd's
    /// own client does. A request whose connection ends right after it was chosen goes to another
    /// once.
    public Load skippingDisconnected(Load load) {
        var turn = new AtomicLong();
        return load.through((_, sequence, done) -> {
            Consumer<Throwable> resend =
                    cause -> {
                        if (cause.getCause() instanceof ConnectException) {
                            load.start(nextEstablished(turn), sequence, done);
                        } else {
                            done.failed(cause);
                        }
                    };
            var first = new Load.DoneActions(done.dueAt(), done::succeeded, resend);
            load.start(nextEstablished(turn), sequence, first);
        });
    }

    /// Connections that are not established lose their turn, and are asked to connect.
    private int nextEstablished(AtomicLong turn) {
        for (int skipped = 0; ; skipped++) {
            int next = (int) (turn.getAndIncrement() % size());
            if (channels.get(next).getState(true) == ConnectivityState.READY || skipped == size()) {
                return next;
            }
        }
    }

    /// Connects at once to restarted servers, because gRPC's backoff grows.
    public void reconnect() {
        channels.forEach(ManagedChannel::resetConnectBackoff);
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        for (ManagedChannel channel : channels) {
            Waiting.unlessInterrupted(() -> channel.awaitTermination(2, TimeUnit.SECONDS));
        }
        var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    }
}
