package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.leme.store.base.BytePool;
import io.leme.store.net.EmbeddedConnection;
import io.leme.store.net.Http2Frames;
import io.leme.store.net.Http2Responses;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.limit.DirectMemory;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.telemetry.Metrics;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A server of gRPC behind [PortNegotiator], whose connections run on the caller's thread.
final class EmbeddedGrpcPort {
    /// How long a request may stall. It passes only when a test advances the connection's clock.
    static final Duration PATIENCE = Duration.ofSeconds(1);

    private final LocalServerChannel socket = new LocalServerChannel();
    private final BytePool requests = new BytePool(8 << 20);
    private final ConnectionLimit connections = new ConnectionLimit(10, 8 << 20);
    private final ChannelHandlerContext acceptor;

    /// @param fast whether [UnaryFastPath] serves what it can
    EmbeddedGrpcPort(ServerServiceDefinition service, boolean fast) throws Exception {
        this(service, fast, DirectMemory.forResponses());
    }

    EmbeddedGrpcPort(ServerServiceDefinition service, boolean fast, ResponseMemory responses)
            throws Exception {
        var metrics = new Metrics();
        var traffic =
                new CallTraffic(
                        metrics,
                        service.getMethods().stream()
                                .map(method -> method.getMethodDescriptor().getFullMethodName())
                                .collect(
                                        Collectors.toMap(
                                                name -> name,
                                                name -> metrics.calls("unary", "KV", name))));
        var negotiator =
                new PortNegotiator(
                        new PortNegotiator.Schemes(true, Optional.empty()),
                        EmptyServices.endpoints(),
                        traffic,
                        new UnaryMethods(fast ? List.of(service) : List.of(), List.of(), traffic),
                        new InboundMemory.Limits(requests, 1 << 20, PATIENCE),
                        connections,
                        responses);
        EventLoopGroup loops = loops();
        NettyServerBuilder.forAddress(LocalAddress.ANY)
                .channelFactory(() -> socket)
                .bossEventLoopGroup(loops)
                .workerEventLoopGroup(loops)
                .withChildOption(io.netty.channel.ChannelOption.SO_KEEPALIVE, null)
                .directExecutor()
                .addService(service)
                .protocolNegotiator(negotiator)
                .build()
                .start();
        acceptor = loops.submit(() -> socket.pipeline().lastContext()).get();
    }

    /// Leaves an embedded channel on its own loop.
    private static EventLoopGroup loops() {
        return new MultiThreadIoEventLoopGroup(
                1, Thread.ofPlatform().daemon().factory(), LocalIoHandler.newFactory()) {
            @Override
            public ChannelFuture register(Channel channel) {
                return channel instanceof EmbeddedChannel
                        ? channel.newSucceededFuture()
                        : super.register(channel);
            }
        };
    }

    EmbeddedConnection connect() throws Exception {
        var connection = new EmbeddedConnection();
        var buffers = connection.channel().alloc();
        ((ChannelInboundHandler) acceptor.handler()).channelRead(acceptor, connection.channel());
        // gRPC has set its own allocator, whose buffers the connection cannot count.
        connection.channel().config().setAllocator(buffers);
        return connection;
    }

    BytePool requestMemory() {
        return requests;
    }

    /// Sends frames on a new connection, and checks that it leaves no memory reserved.
    Http2Responses exchange(byte[] frames, int pieceBytes) throws Exception {
        byte[] written;
        try (var connection = connect()) {
            connection.receive(Http2Frames.preface(), Integer.MAX_VALUE);
            connection.receive(frames, pieceBytes);
            written = connection.written();
        }
        assertThat(requests.reservedBytes()).as("reserved for requests").isZero();
        assertThat(connections.streamBytes().used()).as("reserved for streams").isZero();
        return new Http2Responses(written);
    }
}
