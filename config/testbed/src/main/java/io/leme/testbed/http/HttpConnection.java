package io.leme.testbed.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// An open connection. Any thread may send requests on it.
public final class HttpConnection {
    private final Channel channel;
    private final RequestSender sender;

    HttpConnection(Channel channel, RequestSender sender) {
        this.channel = channel;
        this.sender = sender;
    }

    public void send(OutgoingRequest request, ResponseHandler handler) {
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

    /// Ends with the TLS handshake. Fails with an `IOException` if that fails, or the server does
    /// not support the protocol.
    CompletableFuture<HttpConnection> handshake(HttpProtocol protocol) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            return CompletableFuture.failedFuture(
                    new IOException("the TLS handshake failed: the connection is closed"));
        }
        var done = new CompletableFuture<HttpConnection>();
        var _ =
                tls.handshakeFuture()
                        .addListener(result -> {
                            if (!result.isSuccess()) {
                                done.completeExceptionally(
                                        new IOException(
                                                "the TLS handshake failed: " + result.cause(),
                                                result.cause()));
                            } else if (protocol == HttpProtocol.HTTP_2
                                    && !protocol.alpnName().equals(tls.applicationProtocol())) {
                                close();
                                done.completeExceptionally(
                                        new IOException("the server does not support HTTP/2"));
                            } else {
                                done.complete(this);
                            }
                        });
        return done;
    }

    public boolean isOpen() {
        return channel.isActive();
    }

    Executor eventLoop() {
        return channel.eventLoop();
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

    public void close() {
        var _ = channel.close();
    }
}
