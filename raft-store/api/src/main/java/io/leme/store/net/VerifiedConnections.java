package io.leme.store.net;

import io.leme.common.x509.HandshakeTrustManager;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies open TLS connections again when the authorities or revocations have changed. One that
/// fails is drained, and closed after [#GRACE], so the other side loses no call if it has a new
/// certificate.
///
/// Threads: any. The checks read files, so they have a thread, which ends without connections.
public final class VerifiedConnections {
    private static final Logger LOG = LoggerFactory.getLogger(VerifiedConnections.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration GRACE = Duration.ofSeconds(4);

    private final HandshakeTrustManager trust;
    private final Consumer<Channel> drain;
    private final Map<Channel, Checked> open = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("tls-check").factory());
    private volatile long generation;

    /// @param generation the connection has passed with this one, or a later one
    private record Checked(SSLEngine engine, long generation) {}

    /// @param drain makes new calls use another connection
    public VerifiedConnections(HandshakeTrustManager trust, Consumer<Channel> drain) {
        this.trust = trust;
        this.drain = drain;
        timer.setKeepAliveTime(GRACE.toMillis(), TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /// Has to be called before the handshake.
    public void add(Channel channel, SslHandler tls) {
        var checked = new Checked(tls.engine(), generation);
        var _ =
                tls.handshakeFuture()
                        .addListener(handshake -> {
                            if (handshake.isSuccess()) {
                                open.put(channel, checked);
                                var _ =
                                        channel.closeFuture()
                                                .addListener(_ -> open.remove(channel));
                                scheduleCheck();
                            }
                        });
    }

    private void scheduleCheck() {
        if (!open.isEmpty() && scheduled.compareAndSet(false, true)) {
            after(INTERVAL, this::checkAll);
        }
    }

    private void checkAll() {
        scheduled.set(false);
        if (open.isEmpty()) {
            return;
        }
        scheduleCheck();
        generation = trust.generation();
        open.forEach(this::check);
    }

    private void check(Channel channel, Checked last) {
        if (last.generation == generation) {
            return;
        }
        try {
            verify(last.engine);
            open.replace(channel, new Checked(last.engine, generation));
        } catch (CertificateException | SSLPeerUnverifiedException refused) {
            LOG.info(
                    "ending the connection with {}: {}",
                    channel.remoteAddress(),
                    refused.getMessage());
            open.remove(channel);
            after(GRACE, () -> disconnect(channel));
            drain.accept(channel);
        }
    }

    private static void disconnect(Channel channel) {
        if (channel.isOpen()) {
            NettyPorts.disconnect(channel);
        }
    }

    private void verify(SSLEngine engine) throws CertificateException, SSLPeerUnverifiedException {
        X509Certificate[] chain =
                Stream.of(engine.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toArray(X509Certificate[]::new);
        if (engine.getUseClientMode()) {
            trust.checkServerTrusted(chain, "UNKNOWN");
        } else {
            trust.checkClientTrusted(chain, "UNKNOWN");
        }
    }

    private void after(Duration delay, Runnable task) {
        var _ = timer.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
}
