package io.leme.gateway.encryption.kms;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.leme.common.protobuf.RawProtobuf;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.UnixDomainSocketAddress;
import java.util.concurrent.TimeUnit;

/// The connection to a plugin. It is made by the first call, and again after it has broken.
///
/// Threads: any.
final class KmsChannel implements AutoCloseable {
    static final String SERVICE = "v2.KeyManagementService";

    private static final int MAX_RESPONSE_BYTES = 128 * 1024;

    private static final MethodDescriptor.Marshaller<RawProtobuf> MARSHALLER =
            new MethodDescriptor.Marshaller<>() {
                @Override
                public InputStream stream(RawProtobuf message) {
                    return new ByteArrayInputStream(message.toByteArray());
                }

                @Override
                public RawProtobuf parse(InputStream bytes) {
                    try {
                        return RawProtobuf.parse(bytes.readAllBytes());
                    } catch (IOException e) {
                        throw Status.INTERNAL
                                .withDescription("invalid protobuf")
                                .withCause(e)
                                .asRuntimeException();
                    }
                }
            };

    private final KmsEndpoint endpoint;
    private final EncryptionMetrics metrics;
    private final EventLoopGroup loop;
    private final ManagedChannel channel;

    /// @throws IOException if the system has no sockets of this kind
    KmsChannel(KmsEndpoint endpoint, EncryptionMetrics metrics) throws IOException {
        this.endpoint = endpoint;
        this.metrics = metrics;
        String socket = endpoint.socket();
        var threads = Thread.ofPlatform().daemon().name("kms-socket").factory();
        NettyChannelBuilder builder;
        if (!socket.startsWith("@")) {
            builder =
                    NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                            .channelType(
                                    NioDomainSocketChannel.class, UnixDomainSocketAddress.class);
            loop = new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory());
        } else if (Epoll.isAvailable()) {
            builder =
                    NettyChannelBuilder.forAddress(
                                    new DomainSocketAddress("\0" + socket.substring(1)))
                            .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class);
            loop = new MultiThreadIoEventLoopGroup(1, threads, EpollIoHandler.newFactory());
        } else {
            throw new IOException("the abstract socket " + socket + " needs Linux with epoll");
        }
        channel =
                builder.eventLoopGroup(loop)
                        .withOption(ChannelOption.SO_KEEPALIVE, null)
                        .overrideAuthority("localhost")
                        .maxInboundMessageSize(MAX_RESPONSE_BYTES)
                        .usePlaintext()
                        .build();
    }

    static MethodDescriptor<RawProtobuf, RawProtobuf> method(String name) {
        return MethodDescriptor.newBuilder(MARSHALLER, MARSHALLER)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }

    /// Waits for the plugin, at most for its timeout.
    RawProtobuf call(String name, RawProtobuf request) throws KmsFailure {
        // After a long absence of the plugin, gRPC would wait for minutes before it tries again.
        channel.resetConnectBackoff();
        CallOptions options =
                CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(endpoint.timeout());
        long start = metrics.nanoTime();
        Status.Code code = Status.Code.OK;
        try {
            return ClientCalls.blockingUnaryCall(channel, method(name), options, request);
        } catch (StatusRuntimeException e) {
            code = e.getStatus().getCode();
            throw new KmsFailure(endpoint, e.getStatus());
        } finally {
            metrics.recordKmsCall(
                    endpoint.name(),
                    "/" + SERVICE + "/" + name,
                    KmsFailure.nameOf(code),
                    metrics.nanoTime() - start);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        var _ = loop.shutdownGracefully(100, 1000, TimeUnit.MILLISECONDS);
    }
}
