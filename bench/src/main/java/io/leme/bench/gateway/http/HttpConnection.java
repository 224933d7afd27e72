package io.leme.bench.gateway.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;

/// An open connection. Any thread may send requests on it.
record HttpConnection(Channel channel, RequestSender sender) {
    void send(OutgoingRequest request, ResponseHandler handler) {
        if (!channel.isActive()) {
            // Not at once: the handler may send the next request, which fails too.
            channel.eventLoop()
                    .execute(() -> handler.failed(new IOException("the connection is closed")));
        } else if (channel.eventLoop().inEventLoop()) {
            sender.send(request, handler);
        } else {
            channel.eventLoop().execute(() -> sender.send(request, handler));
        }
    }

    /// Waits for the end of the TLS handshake.
    ///
    /// @throws IOException if it fails, or the server does not support the protocol
    void awaitHandshake(HttpProtocol protocol) throws IOException, InterruptedException {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null || !tls.handshakeFuture().await().isSuccess()) {
            Throwable cause = tls == null ? null : tls.handshakeFuture().cause();
            throw new IOException("the TLS handshake failed: " + cause, cause);
        }
        if (protocol == HttpProtocol.HTTP_2
                && !protocol.alpnName().equals(tls.applicationProtocol())) {
            throw new IOException("the server does not support HTTP/2");
        }
    }

    void stopReading() {
        channel.pipeline().addFirst(new ReadBlocker());
        channel.config().setAutoRead(false);
    }

    /// Drops requests for more input, because decoders make them even without automatic reads.
    private static final class ReadBlocker extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {}
    }

    /// Closes below TLS and HTTP/2, because they would try to send their last messages first.
    void disconnect() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    void close() {
        var _ = channel.close();
    }
}
