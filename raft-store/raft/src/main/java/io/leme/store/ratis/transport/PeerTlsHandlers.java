package io.leme.store.ratis.transport;

import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.base.Ticker;
import io.leme.store.net.HeapSslHandler;
import io.leme.store.net.NettyPorts;
import io.leme.store.net.PlainHttpHandler;
import io.leme.store.net.VerifiedConnections;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.PeerTls;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.slf4j.LoggerFactory;

/// Adds TLS to the connections between members, and logs why a handshake has failed. Both sides
/// show a certificate.
///
/// A handshake takes as long as a thousand messages, or much longer just after the start. Its
/// computations run on threads of their own, so that heartbeats don't wait for them.
public final class PeerTlsHandlers {

    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
    private static final int HANDSHAKE_THREADS = 2;

    /// More connections than these are refused while they wait for their handshakes.
    private static final int MAX_HANDSHAKES = 1000;

    private final SslContext dialling;
    private final SslContext accepting;
    private final HandshakeFailureLog log;
    private final VerifiedConnections verified;
    private final boolean required;
    private final ThreadPoolExecutor handshakes =
            new ThreadPoolExecutor(
                    HANDSHAKE_THREADS,
                    HANDSHAKE_THREADS,
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(MAX_HANDSHAKES),
                    Thread.ofPlatform().daemon().name("peer-tls-", 0).factory());

    PeerTlsHandlers(PeerTls tls, Consumer<String> log, Ticker ticker) throws SSLException {
        this.log = new HandshakeFailureLog(HandshakeFailureLog.Port.PEER, log, ticker);
        dialling =
                context(
                        SslContextBuilder.forClient()
                                .keyManager(tls.keys())
                                .endpointIdentificationAlgorithm("HTTPS"),
                        tls);
        accepting =
                context(
                        SslContextBuilder.forServer(tls.keys()).clientAuth(ClientAuth.REQUIRE),
                        tls);
        verified = new VerifiedConnections(tls.trust(), PeerConnection::drain);
        required = tls.required();
        handshakes.allowCoreThreadTimeOut(true);
    }

    /// Empty without certificates.
    public static Optional<PeerTlsHandlers> of(Optional<PeerTls> tls, Ticker ticker)
            throws SSLException {
        return tls.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new PeerTlsHandlers(
                                tls.get(),
                                LoggerFactory.getLogger(PeerTlsHandlers.class)::warn,
                                ticker));
    }

    private static SslContext context(SslContextBuilder builder, PeerTls tls) throws SSLException {
        return NettyPorts.tls(
                        builder,
                        tls.protocols(),
                        tls.cipherSuites(),
                        ApplicationProtocolNames.HTTP_2)
                .trustManager(tls.trust())
                .build();
    }

    /// Whether members with an `http` URL are called with TLS too.
    public boolean isRequired() {
        return required;
    }

    void dial(Channel channel, Address peer) {
        // Without a port Java caches no session. With one it would resume even an invalidated
        // session of TLS 1.3, and so not verify the peer again.
        SslHandler tls =
                new HeapSslHandler(
                        dialling.newEngine(channel.alloc(), peer.host(), -1), handshakes);
        add(channel, tls, cause -> log.failed("peer " + peer, cause));
    }

    void accept(Channel channel) {
        SocketAddress client = channel.remoteAddress();
        channel.pipeline().addLast(new PlainHttpHandler());
        add(
                channel,
                new HeapSslHandler(accepting.newEngine(channel.alloc()), handshakes),
                cause -> log.rejected(client, cause));
    }

    private void add(Channel channel, SslHandler tls, Consumer<Throwable> report) {
        verified.add(channel, tls);
        tls.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT.toMillis());
        channel.pipeline().addLast(new FirstBytes(tls, report), tls);
    }

    /// Has failures reported from the first bytes on. A connection without any is no failure:
    /// members and load balancers open such to find out whether a port is open.
    private static final class FirstBytes extends ChannelInboundHandlerAdapter {
        private final SslHandler tls;
        private final Consumer<Throwable> report;

        FirstBytes(SslHandler tls, Consumer<Throwable> report) {
            this.tls = tls;
            this.report = report;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ChannelPipeline pipeline = context.pipeline();
            pipeline.addAfter(pipeline.context(tls).name(), null, new FirstFailure(report))
                    .remove(this);
            context.fireChannelRead(bytes);
        }
    }

    /// With TLS 1.3, a client learns only after its handshake that its certificate was refused.
    private static final class FirstFailure extends ChannelInboundHandlerAdapter {
        private final Consumer<Throwable> report;

        FirstFailure(Consumer<Throwable> report) {
            this.report = report;
        }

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
            report.accept(cause);
        }
    }
}
