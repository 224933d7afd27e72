package io.leme.gateway.http.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.spdy.SpdyProtocolException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads the frames that Netty's decoders find in a stream. Their buffers need no release.
///
/// Threads: one.
final class FrameReader {
    private static final int READ_BYTES = 16 * 1024;

    private final InputStream in;
    private final EmbeddedChannel decoders;
    private final byte[] buffer = new byte[READ_BYTES];

    FrameReader(InputStream in, ChannelHandler... decoders) {
        this.in = in;
        this.decoders = FrameWriter.onHeap(decoders);
    }

    /// The next frame; null at the end of the stream.
    ///
    /// @throws IOException also if the bytes are not valid
    @Nullable Object next() throws IOException {
        while (decoders.inboundMessages().isEmpty() && decoders.isOpen()) {
            int count = in.read(buffer);
            try {
                decode(count);
            } catch (CodecException | SpdyProtocolException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return decoders.readInbound();
    }

    @SuppressWarnings("CheckedExceptionNotThrown") // Netty throws it without declaring it.
    private void decode(int count) throws SpdyProtocolException {
        if (count < 0) {
            decoders.finish();
        } else {
            decoders.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOf(buffer, count)));
        }
    }
}
