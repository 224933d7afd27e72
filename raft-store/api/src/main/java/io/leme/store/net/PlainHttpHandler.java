package io.leme.store.net;

import io.leme.common.tls.PlainHttp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;

/// Answers a request without TLS. The handshake then fails, which closes the connection.
public final class PlainHttpHandler extends ChannelInboundHandlerAdapter {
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
