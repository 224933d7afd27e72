package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.RequestContext;
import io.leme.gateway.authn.RevocationCheck;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AttributeKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Closes a connection when credentials that it has used lose their access. That ends all its
/// watches and streams, whatever their protocol.
///
/// Threads: any may add a check; the connection's event loop runs them.
final class RevocationWatch {
    private static final AttributeKey<RevocationWatch> KEY =
            AttributeKey.valueOf(RevocationWatch.class, "watch");
    private static final long INTERVAL_MILLIS = 500;

    private final Set<RevocationCheck> checks = ConcurrentHashMap.newKeySet();

    private RevocationWatch() {}

    static void add(RequestContext request, RevocationCheck check) {
        Channel channel = request.log().partial().channel();
        if (channel == null) {
            return;
        }
        if (channel.attr(KEY).get() == null) {
            var first = new RevocationWatch();
            if (channel.attr(KEY).compareAndSet(null, first)) {
                first.start(channel);
            }
        }
        channel.attr(KEY).get().checks.add(check);
    }

    private void start(Channel channel) {
        Future<?> timer =
                channel.eventLoop()
                        .scheduleWithFixedDelay(
                                () -> check(channel),
                                INTERVAL_MILLIS,
                                INTERVAL_MILLIS,
                                TimeUnit.MILLISECONDS);
        var _ = channel.closeFuture().addListener(_ -> timer.cancel(false));
    }

    /// Closes the socket below TLS, because an orderly end would wait for open streams.
    private void check(Channel channel) {
        ChannelHandlerContext socket = channel.pipeline().firstContext();
        if (socket != null
                && checks.stream().anyMatch(each -> each.status() != RevocationCheck.Status.GOOD)) {
            var _ = socket.close();
        }
    }
}
