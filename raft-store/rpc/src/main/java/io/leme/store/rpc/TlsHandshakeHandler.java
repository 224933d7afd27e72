package io.leme.store.rpc;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.base.Ticker;
import io.leme.store.net.PlainHttpHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.slf4j.LoggerFactory;

/// Performs the TLS handshake of a connection, and continues with the protocol that client and
/// server have negotiated.
final class TlsHandshakeHandler extends ChannelInboundHandlerAdapter {
    /// One for all client ports of the process, like the log itself.
    private static final HandshakeFailureLog FAILURES =
            new HandshakeFailureLog(
                    HandshakeFailureLog.Port.CLIENT,
                    LoggerFactory.getLogger(TlsHandshakeHandler.class)::info,
                    Ticker.SYSTEM);

    private final PortNegotiator negotiator;
    private final ServerTls tls;
    private final GrpcHttp2ConnectionHandler grpc;

    TlsHandshakeHandler(PortNegotiator negotiator, ServerTls tls, GrpcHttp2ConnectionHandler grpc) {
        this.negotiator = negotiator;
        this.tls = tls;
        this.grpc = grpc;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        SslHandler handler = tls.newHandler(context.channel());
        context.pipeline().addBefore(context.name(), null, new PlainHttpHandler());
        context.pipeline().addBefore(context.name(), null, handler);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            context.fireUserEventTriggered(event);
            return;
        }
        if (!handshake.isSuccess()) {
            FAILURES.rejected(context.channel().remoteAddress(), handshake.cause());
            var _ = context.close();
            return;
        }

        SslHandler handler = context.pipeline().get(SslHandler.class);
        if (ApplicationProtocolNames.HTTP_2.equals(handler.applicationProtocol())) {
            negotiator.startGrpc(context, grpc, handler.engine().getSession());
        } else {
            negotiator.startHttp(context, grpc);
        }
        context.pipeline().remove(this);
    }

    /// A failed handshake has been logged above; after any other exception the connection just
    /// closes.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
