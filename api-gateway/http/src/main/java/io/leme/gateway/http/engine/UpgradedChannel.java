package io.leme.gateway.http.engine;

import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.wire.BytePipe;
import io.leme.machinery.stream.ChunkOutputStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// An HTTP/1.1 connection after its upgrade, as a stream of bytes.
///
/// This handler stands between TLS and Armeria's handlers, and passes no data in either direction.
/// Armeria sees a request without a response, and later the end of the connection.
///
/// Threads: the event loop calls the handler; the streams must not be used by it.
final class UpgradedChannel extends ChannelDuplexHandler implements DuplexStream {
    private static final int BUFFER_BYTES = 64 * 1024;

    /// The default of kubelets for streaming connections.
    private static final long IDLE_HOURS = 4;

    private static final long LINGER_SECONDS = 2;

    private final Channel channel;
    private final SslHandler tls;
    private final BytePipe received = new BytePipe(BUFFER_BYTES, this::resumeReading);
    private final OutputStream out = new ChunkOutputStream(this::send);
    private final CompletableFuture<ChannelHandlerContext> added = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();

    private UpgradedChannel(Channel channel, SslHandler tls) {
        this.channel = channel;
        this.tls = tls;
    }

    /// @throws IOException if the connection is closed
    static UpgradedChannel takeOver(Channel channel) throws IOException {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        if (tls == null) {
            throw new IOException("the client has disconnected");
        }
        var upgraded = new UpgradedChannel(channel, (SslHandler) tls.handler());
        tls.executor().execute(() -> upgraded.addAfter(tls));
        return upgraded;
    }

    private void addAfter(ChannelHandlerContext tlsContext) {
        if (!channel.isActive()) {
            received.finish();
            added.completeExceptionally(new IOException("the client has disconnected"));
            return;
        }
        ChannelPipeline pipeline = channel.pipeline();
        var idle = new IdleStateHandler(0, 0, IDLE_HOURS, TimeUnit.HOURS);
        pipeline.addAfter(tlsContext.name(), "upgraded", this);
        pipeline.addAfter(tlsContext.name(), "upgraded-idle", idle);
        added.complete(pipeline.context(this));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && !received.add(ByteBufUtil.getBytes(bytes))) {
            channel.config().setAutoRead(false);
        }
        ReferenceCountUtil.release(message);
    }

    /// Not passed on, because a decoder that has got no data would ask for more.
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {}

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        received.finish();
        context.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            abort();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    /// Drops what Armeria writes.
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ReferenceCountUtil.release(message);
        promise.trySuccess();
    }

    private void resumeReading() {
        channel.eventLoop().execute(() -> channel.config().setAutoRead(true));
    }

    private void send(byte[] chunk) throws IOException {
        try {
            ChannelFuture sent = added.get().writeAndFlush(Unpooled.wrappedBuffer(chunk)).await();
            if (!sent.isSuccess()) {
                throw new IOException("the client has disconnected", sent.cause());
            }
        } catch (ExecutionException e) {
            throw new IOException("the client has disconnected", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public InputStream in() {
        return received;
    }

    @Override
    public OutputStream out() {
        return out;
    }

    /// Ends TLS, and lets the client close the socket. If the gateway closed it while the client
    /// still sends, the client would get a reset, and could lose the last bytes.
    @Override
    public void close() {
        received.close();
        if (closed.getAndSet(true) || !channel.isActive()) {
            return;
        }
        var _ = tls.closeOutbound();
        var _ = channel.eventLoop().schedule(this::abort, LINGER_SECONDS, TimeUnit.SECONDS);
    }

    /// Closes the socket below TLS, whose orderly end would queue behind what is not read.
    void abort() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }
}
