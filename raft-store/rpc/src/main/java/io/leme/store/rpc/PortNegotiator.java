package io.leme.store.rpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator;
import io.leme.common.http2.FrameCoalescer;
import io.leme.common.http2.UnaryFastPath;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http.Http1Handler;
import io.leme.store.rpc.http.Http2RequestHandler;
import io.leme.store.rpc.http.HttpEndpoints;
import io.leme.store.rpc.http.PacedWriter;
import io.leme.store.rpc.http2.HeaderAdmission;
import io.leme.store.rpc.http2.MessageStreamFactory;
import io.leme.store.rpc.http2.ResponseScheduler;
import io.leme.store.rpc.http2.StreamAdmission;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.limit.ConnectionShare;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.AsciiString;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// Selects the protocol of each connection of a socket: HTTP/2, which gRPC uses, or HTTP/1.1,
/// behind TLS if its URL has TLS.
final class PortNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final AttributeKey<ConnectionAccount> ACCOUNT =
            AttributeKey.valueOf(ConnectionAccount.class, "account");

    private final Schemes schemes;
    private final HttpEndpoints endpoints;
    private final CallTraffic traffic;
    private final UnaryMethods unary;
    private final InboundMemory.Limits limits;
    private final ConnectionLimit connections;
    private final ResponseMemory responses;
    private final ChannelGroup httpConnections =
            new DefaultChannelGroup("http", GlobalEventExecutor.INSTANCE);
    private final ChannelGroup http2Connections =
            new DefaultChannelGroup("http2", GlobalEventExecutor.INSTANCE);

    /// The connections that a socket takes: without TLS, with TLS, or both.
    record Schemes(boolean plaintext, Optional<ServerTls> tls) {}

    PortNegotiator(
            Schemes schemes,
            HttpEndpoints endpoints,
            CallTraffic traffic,
            UnaryMethods unary,
            InboundMemory.Limits limits,
            ConnectionLimit connections,
            ResponseMemory responses) {
        this.schemes = schemes;
        this.endpoints = endpoints;
        this.traffic = traffic;
        this.unary = unary;
        this.limits = limits;
        this.connections = connections;
        this.responses = responses;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(schemes.plaintext() ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                context.channel().attr(ACCOUNT).set(connections.open(context.channel()));
                context.pipeline().addAfter(context.name(), null, firstHandler(grpc)).remove(this);
            }
        };
    }

    private ChannelHandler firstHandler(GrpcHttp2ConnectionHandler grpc) {
        return schemes.plaintext()
                ? new HttpVersionDetector(grpc)
                : new TlsHandshakeHandler(this, schemes.tls().orElseThrow(), grpc);
    }

    @Override
    public void close() {
        var _ = httpConnections.close();
    }

    Stream<Channel> http2Connections() {
        return Stream.of(http2Connections.toArray(new Channel[0]));
    }

    /// Adds gRPC behind the current handler, which then has to remove itself.
    void startGrpc(
            ChannelHandlerContext current,
            GrpcHttp2ConnectionHandler grpc,
            @Nullable SSLSession session) {
        Channel channel = current.channel();
        MessageStreamFactory streams = new MessageStreamFactory(grpc, traffic, responses);
        ResponseMemory.Account unread = ResponseScheduler.install(grpc, channel, responses);
        var share = new ConnectionShare(channel.eventLoop(), unread::isFull);
        Attributes.Builder attributesBuilder =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress())
                        .set(ConnectionShare.KEY, share)
                        .set(MessageStreamFactory.KEY, streams);
        if (session != null) {
            attributesBuilder.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session);
            CommonName.addTo(attributesBuilder, session);
        }
        Attributes attributes = attributesBuilder.build();
        FrameCoalescer frames = new FrameCoalescer();
        InboundMemory memory = new InboundMemory(limits);
        ConnectionAccount account = channel.attr(ACCOUNT).get();
        new Http2FrameRouter(
                        grpc,
                        new Http2RequestHandler(grpc, endpoints, memory, share),
                        streams,
                        new UnaryFastPath(grpc, frames, unary.calls(attributes)),
                        memory,
                        new StreamAdmission(grpc.connection(), account))
                .install();
        channel.pipeline().addAfter(current.name(), null, grpc);
        channel.pipeline().addAfter(current.name(), null, frames);
        channel.pipeline().addAfter(current.name(), null, new HeaderAdmission(account));
        grpc.handleProtocolNegotiationCompleted(attributes, null);
        http2Connections.add(channel);
    }

    /// Adds the HTTP/1.1 handlers behind the current one, and releases the connection from gRPC.
    void startHttp(ChannelHandlerContext current, GrpcHttp2ConnectionHandler grpc) {
        ChannelPipeline pipeline = current.pipeline();
        httpConnections.add(current.channel());
        // gRPC's last handler holds back all that is written to the channel until gRPC has started.
        pipeline.removeLast();
        Http1Handler.pipeline(
                        endpoints, new InboundMemory(limits), current.channel().attr(ACCOUNT).get())
                .reversed()
                .forEach(handler -> pipeline.addAfter(current.name(), null, handler));
        pipeline.addAfter(current.name(), null, new PacedWriter(current.channel(), responses));
        grpc.notifyUnused();
    }

    /// Detects whether a plaintext connection speaks HTTP/2 or HTTP/1.1, by the connection preface
    /// of HTTP/2. On a socket that also takes TLS it first detects a handshake.
    private final class HttpVersionDetector extends ByteToMessageDecoder {
        private static final byte[] PREFACE = "PRI * HTTP/2".getBytes(StandardCharsets.US_ASCII);
        private static final byte TLS_HANDSHAKE = 22;

        private final GrpcHttp2ConnectionHandler grpc;

        HttpVersionDetector(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output) {
            Optional<ServerTls> tls = schemes.tls();
            if (tls.isPresent() && input.getByte(input.readerIndex()) == TLS_HANDSHAKE) {
                var handshake = new TlsHandshakeHandler(PortNegotiator.this, tls.get(), grpc);
                context.pipeline().addAfter(context.name(), null, handshake).remove(this);
                return;
            }
            int available = Math.min(PREFACE.length, input.readableBytes());
            for (int i = 0; i < available; i++) {
                if (input.getByte(input.readerIndex() + i) != PREFACE[i]) {
                    startHttp(context, grpc);
                    context.pipeline().remove(this);
                    return;
                }
            }
            if (available == PREFACE.length) {
                startGrpc(context, grpc, null);
                context.pipeline().remove(this);
            }
        }
    }
}
