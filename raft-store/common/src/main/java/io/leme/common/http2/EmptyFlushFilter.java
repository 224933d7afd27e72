package io.leme.common.http2;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;

/// Drops a flush before which nothing was written. HTTP/2 flushes after every read, and TLS would
/// prepare a record each time.
public class EmptyFlushFilter extends ChannelOutboundHandlerAdapter {
    private boolean written;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        written = true;
        var _ = context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (written) {
            written = false;
            context.flush();
        }
    }
}
