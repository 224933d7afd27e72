package io.leme.store.rpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http.BodyAdmission;
import io.leme.store.rpc.http.Http1Handler;
import io.leme.store.rpc.http.Http2RequestHandler;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http2.FrameCoalescer;
import io.leme.store.rpc.http2.MessageStreamFactory;
import io.leme.store.rpc.http2.UnaryFastPath;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Selects the protocol of each connection of the client port: HTTP/2, which gRPC uses, or
/// HTTP/1.1, behind TLS if the port has certificates.
final class PortNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int MAX_HTTP_BODY_BYTES = 4 << 20;

    private final Optional<SslContext> tls;
    private final HttpEndpoints endpoints;
    private final CallTraffic traffic;
    private final UnaryMethods unary;
    private final InboundMemory.Limits limits;
    private final ChannelGroup httpConnections =
            new DefaultChannelGroup("http", GlobalEventExecutor.INSTANCE);

    PortNegotiator(
            Optional<SslContext> tls,
            HttpEndpoints endpoints,
            CallTraffic traffic,
            UnaryMethods unary,
            InboundMemory.Limits limits) {
        this.tls = tls;
        this.endpoints = endpoints;
        this.traffic = traffic;
        this.unary = unary;
        this.limits = limits;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls.isPresent() ? "https" : "http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return tls.<ChannelHandler>map(context -> new TlsHandshakeHandler(this, context, grpc))
                .orElseGet(() -> new HttpVersionDetector(this, grpc));
    }

    @Override
    public void close() {
        var _ = httpConnections.close();
    }

    /// Adds gRPC behind the current handler, which then has to remove itself.
    void startGrpc(
            ChannelHandlerContext current,
            GrpcHttp2ConnectionHandler grpc,
            @Nullable SSLSession session) {
        Channel channel = current.channel();
        MessageStreamFactory streams = new MessageStreamFactory(grpc, traffic);
        Attributes.Builder attributesBuilder =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress())
                        .set(MessageStreamFactory.KEY, streams);
        if (session != null) {
            attributesBuilder.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
        }
        Attributes attributes = attributesBuilder.build();
        FrameCoalescer frames = new FrameCoalescer();
        InboundMemory memory = new InboundMemory(limits);
        Http2FrameRouter.install(
                grpc,
                new Http2RequestHandler(grpc, endpoints, memory),
                streams,
                new UnaryFastPath(grpc, frames, unary, attributes),
                memory);
        channel.pipeline().addAfter(current.name(), null, grpc);
        channel.pipeline().addAfter(current.name(), null, frames);
        grpc.handleProtocolNegotiationCompleted(attributes, null);
    }

    /// Adds the HTTP/1.1 handlers behind the current one, and releases the connection from gRPC.
    void startHttp(ChannelHandlerContext current, GrpcHttp2ConnectionHandler grpc) {
        ChannelPipeline pipeline = current.pipeline();
        httpConnections.add(current.channel());
        pipeline.addAfter(current.name(), null, new Http1Handler(endpoints));
        pipeline.addAfter(current.name(), null, new HttpObjectAggregator(MAX_HTTP_BODY_BYTES));
        pipeline.addAfter(
                current.name(),
                null,
                new BodyAdmission(new InboundMemory(limits), MAX_HTTP_BODY_BYTES));
        pipeline.addAfter(current.name(), null, new HttpServerCodec());
        grpc.notifyUnused();
    }
}
