package io.leme.gateway.http.engine;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/// Holds back the server's preface of HTTP/2 until the gateway has started, or the client sends a
/// request. gRPC's clients wait for the preface and use their other endpoints meanwhile, as with an
/// etcd that starts. Probes and other clients of HTTP don't wait for it.
///
/// Threads: the event loop of one connection.
final class PrefaceDelay extends ChannelOutboundHandlerAdapter {
    private static final long POLL_MILLIS = 50;

    /// More than a preface and its acknowledgements have, so a client can't make them pile up.
    private static final int MAX_WRITES = 16;

    private final KeyServing keys;
    private final Queue<Write> held = new ArrayDeque<>();

    private record Write(Object message, ChannelPromise promise) {}

    PrefaceDelay(KeyServing keys) {
        this.keys = keys;
    }

    /// Ends the delay of a connection, if it has one.
    static void end(Channel channel) {
        PrefaceDelay delay = channel.pipeline().get(PrefaceDelay.class);
        if (delay != null) {
            channel.pipeline().remove(delay);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        poll(context);
    }

    private void poll(ChannelHandlerContext context) {
        if (keys.isServed()) {
            end(context.channel());
        } else if (!context.isRemoved()) {
            var _ =
                    context.executor()
                            .schedule(() -> poll(context), POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        held.add(new Write(message, promise));
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (held.size() > MAX_WRITES
                || tls == null
                || !ApplicationProtocolNames.HTTP_2.equals(tls.applicationProtocol())) {
            end(context.channel());
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        for (Write next = held.poll(); next != null; next = held.poll()) {
            var _ = context.write(next.message(), next.promise());
        }
        context.flush();
    }
}
