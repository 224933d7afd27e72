package io.leme.store.consensus.ratis.peer;

import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/// Sets up TLS between members as gRPC does, and logs why a handshake has failed, which gRPC keeps
/// to itself. Sockets with an `http` URL get no TLS.
///
/// Test: `PeerTlsTest`.
final class PeerTlsNegotiator implements ProtocolNegotiator {
    private final ProtocolNegotiator tls;
    private final Predicate<Channel> isPlaintext;
    private final BiConsumer<Channel, Throwable> onFailure;

    private PeerTlsNegotiator(
            ProtocolNegotiator tls,
            Predicate<Channel> isPlaintext,
            BiConsumer<Channel, Throwable> onFailure) {
        this.tls = tls;
        this.isPlaintext = isPlaintext;
        this.onFailure = onFailure;
    }

    static PeerTlsNegotiator dialling(Address peer, SslContext context, HandshakeFailureLog log) {
        return new PeerTlsNegotiator(
                InternalProtocolNegotiators.tls(context, null, null),
                _ -> false,
                (_, cause) -> log.failed("peer " + peer, cause));
    }

    /// @param plaintext the sockets without TLS
    static PeerTlsNegotiator accepting(
            Set<Address> plaintext, SslContext context, HandshakeFailureLog log) {
        List<InetSocketAddress> sockets =
                plaintext.stream()
                        .map(each -> new InetSocketAddress(each.host(), each.port()))
                        .toList();
        return new PeerTlsNegotiator(
                InternalProtocolNegotiators.serverTls(context),
                channel -> sockets.stream().anyMatch(socket -> cameThrough(socket, channel)),
                (channel, cause) -> log.rejected(channel.remoteAddress(), cause));
    }

    /// A socket that is bound to `0.0.0.0` may report `::`.
    private static boolean cameThrough(InetSocketAddress socket, Channel connection) {
        var bound = (InetSocketAddress) connection.parent().localAddress();
        return bound.equals(socket)
                || (bound.getPort() == socket.getPort()
                        && bound.getAddress().isAnyLocalAddress()
                        && socket.getAddress().isAnyLocalAddress());
    }

    @Override
    public AsciiString scheme() {
        return tls.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new Start(grpc);
    }

    @Override
    public void close() {
        tls.close();
    }

    /// Stands before TLS until the first bytes come. A connection without any is no failure:
    /// members and load balancers open such to find out whether a port is open.
    private final class Start extends ChannelInboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;

        Start(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            ProtocolNegotiator chosen =
                    isPlaintext.test(context.channel())
                            ? InternalProtocolNegotiators.serverPlaintext()
                            : tls;
            context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ChannelHandlerContext ssl = context.pipeline().context(SslHandler.class);
            if (ssl != null) {
                context.pipeline().addAfter(ssl.name(), null, new Failures());
            }
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
        }
    }

    /// Stands behind TLS, and reports its first failure. With TLS 1.3, a client learns only after
    /// its handshake that its certificate was refused.
    private final class Failures extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake && !handshake.isSuccess()) {
                report(context, handshake.cause());
            }
            context.fireUserEventTriggered(event);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause.getCause() instanceof SSLException refusal) {
                report(context, refusal);
            }
            context.fireExceptionCaught(cause);
        }

        private void report(ChannelHandlerContext context, Throwable cause) {
            context.pipeline().remove(this);
            onFailure.accept(context.channel(), cause);
        }
    }
}
