package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.RequestContext;
import io.leme.common.tls.PlainHttp;
import io.leme.gateway.config.TlsPolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SniCompletionEvent;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.Mapping;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Terminates TLS in front of Armeria, which then detects HTTP/1.1 or HTTP/2 by the first bytes.
/// Armeria's own TLS needs a tenth of the processor time of a start, because it loads a security
/// provider that computes the parameters of all elliptic curves.
///
/// Threads: any; each connection uses the context that is current when it is accepted.
final class TlsTermination {
    private static final Logger LOG = LoggerFactory.getLogger(TlsTermination.class);
    private static final int MAX_CLIENT_HELLO_BYTES = 64 * 1024;

    /// The same as Netty allows for the rest of the handshake.
    private static final long CLIENT_HELLO_TIMEOUT_MILLIS = 10_000;

    private final TlsPolicy policy;
    private volatile TlsContexts contexts;

    /// @throws IllegalArgumentException if the settings can't be used
    TlsTermination(TlsSettings settings, TlsPolicy policy) {
        this.policy = policy;
        this.contexts = TlsContexts.of(settings, policy);
    }

    /// Replaces the certificates for new connections. Open connections keep theirs.
    void update(TlsSettings settings) {
        contexts = TlsContexts.of(settings, policy);
    }

    /// Adds TLS to a new connection.
    ///
    /// Armeria flushes the header and the body of a response, and each of the responses that are
    /// ready. They are encrypted and sent together, when the event loop has written all of them.
    ///
    /// @param next gets the plaintext
    void install(ChannelPipeline pipeline, ChannelHandler next) {
        pipeline.addFirst(
                new PlainHttpResponder(),
                handler(pipeline.channel()),
                new HandshakeFailureHandler(),
                new FlushConsolidationHandler(
                        FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true),
                next);
    }

    private ChannelHandler handler(Channel channel) {
        TlsContexts current = contexts;
        if (current.byName().isEmpty()) {
            return current.standard().newHandler(channel.alloc());
        }
        InetAddress local = ((InetSocketAddress) channel.localAddress()).getAddress();
        Mapping<String, SslContext> byName = name -> current.select(name, local);
        return new SniHandler(byName, MAX_CLIENT_HELLO_BYTES, CLIENT_HELLO_TIMEOUT_MILLIS);
    }

    /// The certificates that the client of a request has presented; empty without.
    static List<X509Certificate> clientCertificates(RequestContext request) {
        Channel channel = request.log().partial().channel();
        return channel == null ? List.of() : clientCertificates(channel);
    }

    static List<X509Certificate> clientCertificates(Channel channel) {
        @Nullable SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return List.of();
        }
        try {
            Certificate[] chain = tls.engine().getSession().getPeerCertificates();
            return Stream.of(chain).map(X509Certificate.class::cast).toList();
        } catch (SSLPeerUnverifiedException e) {
            LOG.trace("The client sent no certificate", e);
            return List.of();
        }
    }

    /// Keeps handshakes out of the log. Failed ones are logged at debug level, because any client
    /// can cause them. The connection is closed by then.
    private static final class HandshakeFailureHandler extends ChannelInboundHandlerAdapter {
        /// Armeria warns of events that it does not know.
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof SniCompletionEvent)) {
                context.fireUserEventTriggered(event);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof DecoderException && cause.getCause() instanceof SSLException) {
                LOG.debug("TLS failed with {}", context.channel().remoteAddress(), cause);
            } else {
                context.fireExceptionCaught(cause);
            }
        }
    }

    /// Answers a request without TLS. The handshake then fails, which closes the connection.
    private static final class PlainHttpResponder extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            Optional<byte[]> response = PlainHttp.responseTo(((ByteBuf) bytes).nioBuffer());
            if (response.isPresent()) {
                var _ = context.writeAndFlush(Unpooled.wrappedBuffer(response.get()));
            }
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
        }
    }
}
