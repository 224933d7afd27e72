package io.leme.gateway.http.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the frames that Netty's decoders find in a stream. Their buffers need no release.
///
/// Threads: one.
final class FrameReader {
    private static final int READ_BYTES = 16 * 1024;

    private final InputStream in;
    private final EmbeddedChannel decoders;
    private final byte[] buffer = new byte[READ_BYTES];
    private @Nullable Throwable failure;

    FrameReader(InputStream in, ChannelHandler... decoders) {
        this.in = in;
        this.decoders = FrameWriter.onHeap(decoders);
        this.decoders.pipeline().addLast(new FirstFailure());
    }

    /// The next frame; null at the end of the stream.
    ///
    /// @throws IOException also if the bytes are not valid
    @Nullable Object next() throws IOException {
        while (decoders.inboundMessages().isEmpty() && decoders.isOpen() && failure == null) {
            decode(in.read(buffer));
        }
        Object frame = decoders.readInbound();
        if (frame == null && failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        return frame;
    }

    private void decode(int count) {
        if (count < 0) {
            decoders.finish();
        } else {
            decoders.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOf(buffer, count)));
        }
    }

    /// Keeps the first failure, and drops what follows it. Netty would log each further failure
    /// with its stack, so that a client could fill the log.
    private final class FirstFailure extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (failure == null) {
                context.fireChannelRead(frame);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            failure = Objects.requireNonNullElse(failure, cause);
        }
    }
}
