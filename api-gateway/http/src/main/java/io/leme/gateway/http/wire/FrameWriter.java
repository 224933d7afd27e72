package io.leme.gateway.http.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// Writes frames into a stream through one of Netty's encoders.
///
/// Threads: any; frames are written one after the other.
final class FrameWriter {
    private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

    private final OutputStream out;
    private final EmbeddedChannel encoder;

    FrameWriter(OutputStream out, ChannelHandler encoder) {
        this.out = out;
        this.encoder = onHeap(encoder);
    }

    /// Runs codecs without a socket, on buffers that the garbage collector frees.
    static EmbeddedChannel onHeap(ChannelHandler... codecs) {
        var channel = new EmbeddedChannel();
        channel.config().setAllocator(HEAP);
        channel.pipeline().addLast(codecs);
        return channel;
    }

    synchronized void write(Object frame) throws IOException {
        encoder.writeOutbound(frame);
        var bytes = new ByteArrayOutputStream();
        for (ByteBuf part = encoder.readOutbound(); part != null; part = encoder.readOutbound()) {
            part.readBytes(bytes, part.readableBytes());
        }
        bytes.writeTo(out);
    }
}
