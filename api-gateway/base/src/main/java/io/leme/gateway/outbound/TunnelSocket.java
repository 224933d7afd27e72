package io.leme.gateway.outbound;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A tunnel for callers that block. A write returns when the proxy has room for it, and the tunnel
/// is read only while the reader keeps up.
///
/// Threads: one reader and one writer at a time; any may close it.
final class TunnelSocket extends Socket {
    private final Channel tunnel;
    private final InboundBody received;

    TunnelSocket(Channel tunnel, Optional<SslHandler> tls) {
        this.tunnel = tunnel;
        this.received =
                new InboundBody(() -> tunnel.eventLoop().execute(this::readIfRoom), this::close);
        tls.ifPresent(tunnel.pipeline()::addLast);
        tunnel.pipeline().addLast(new Receiver());
    }

    private void readIfRoom() {
        tunnel.config().setAutoRead(received.hasRoom());
    }

    @Override
    public InputStream getInputStream() {
        return received;
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    ChannelFuture sent =
                            tunnel.writeAndFlush(Unpooled.copiedBuffer(bytes, offset, length))
                                    .await();
                    if (!sent.isSuccess()) {
                        throw OutboundErrors.of(sent.cause());
                    }
                } catch (InterruptedException _) {
                    TunnelSocket.this.close();
                    throw OutboundErrors.canceled();
                }
            }
        };
    }

    @Override
    public void setSoTimeout(int millis) {
        received.limitReads(millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Override
    public void close() {
        tunnel.eventLoop().execute(() -> end(new SocketException("Socket closed")));
    }

    private void end(@Nullable IOException failure) {
        received.end(failure);
        PooledConnection.closeLater(tunnel);
    }

    private final class Receiver extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            received.add(ByteBufUtil.getBytes(bytes));
            readIfRoom();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslCloseCompletionEvent) {
                PooledConnection.closeLater(tunnel);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(OutboundErrors.of(cause));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            received.end(null);
        }
    }
}
