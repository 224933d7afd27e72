package io.leme.store.rpc;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Detects whether a plaintext connection speaks HTTP/2 or HTTP/1.1, by the connection preface of
/// HTTP/2. On a socket that also takes TLS it first detects a handshake.
final class HttpVersionDetector extends ByteToMessageDecoder {
    private static final byte[] PREFACE = "PRI * HTTP/2".getBytes(StandardCharsets.US_ASCII);
    private static final byte TLS_HANDSHAKE = 22;

    private final PortNegotiator negotiator;
    private final GrpcHttp2ConnectionHandler grpc;
    private final Optional<SslContext> tls;

    HttpVersionDetector(
            PortNegotiator negotiator, GrpcHttp2ConnectionHandler grpc, Optional<SslContext> tls) {
        this.negotiator = negotiator;
        this.grpc = grpc;
        this.tls = tls;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> output) {
        if (tls.isPresent() && input.getByte(input.readerIndex()) == TLS_HANDSHAKE) {
            var handshake = new TlsHandshakeHandler(negotiator, tls.get(), grpc);
            context.pipeline().addAfter(context.name(), null, handshake).remove(this);
            return;
        }
        int available = Math.min(PREFACE.length, input.readableBytes());
        for (int i = 0; i < available; i++) {
            if (input.getByte(input.readerIndex() + i) != PREFACE[i]) {
                negotiator.startHttp(context, grpc);
                context.pipeline().remove(this);
                return;
            }
        }
        if (available == PREFACE.length) {
            negotiator.startGrpc(context, grpc, null);
            context.pipeline().remove(this);
        }
    }
}
