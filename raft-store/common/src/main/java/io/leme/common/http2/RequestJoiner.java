package io.leme.common.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/// Joins the frames of a request for [UnaryFastPath], because Go's client cuts everything above 16
/// KB, such as most pods. Belongs to the connection's event loop.
public final class RequestJoiner {
    private final Http2Connection connection;
    private final Http2Connection.PropertyKey key;
    private final long maxBytes;
    private int incomplete;

    /// @param maxBytes of a joined request. It must fit into the flow-control window, because held
    ///   frames are not acknowledged.
    public RequestJoiner(Http2Connection connection, long maxBytes) {
        this.maxBytes = maxBytes;
        this.connection = connection;
        this.key = connection.newKey();
    }

    /// The number of requests of which it holds frames.
    public int incomplete() {
        return incomplete;
    }

    public boolean holdsFrames(int id) {
        return connection.stream(id).getProperty(key) != null;
    }

    /// Takes the next frame of a request.
    ///
    /// @param last whether no further frame may be awaited
    /// @return all its bytes so far, which the caller has to release; null while more are awaited
    public @Nullable ByteBuf add(ByteBufAllocator buffers, int id, ByteBuf frame, boolean last) {
        Http2Stream stream = connection.stream(id);
        ByteBuf held = stream.getProperty(key);
        if (held == null) {
            long bytes = announcedBytes(frame);
            if (last || bytes <= frame.readableBytes() || bytes > maxBytes) {
                return frame.retain();
            }
            held = buffers.buffer((int) bytes);
            stream.setProperty(key, held);
            incomplete++;
        }
        held.writeBytes(frame);
        return last || held.readableBytes() >= announcedBytes(held) ? remove(stream) : null;
    }

    private @Nullable ByteBuf remove(Http2Stream stream) {
        ByteBuf held = stream.removeProperty(key);
        incomplete -= held == null ? 0 : 1;
        return held;
    }

    /// Has to be called for each stream that ends.
    public void closed(Http2Stream stream) {
        ReferenceCountUtil.release(remove(stream));
    }

    /// The size of the first message with its prefix; 0 if the prefix is not complete.
    public static long announcedBytes(ByteBuf bytes) {
        return bytes.readableBytes() < UnaryFastPath.PREFIX_BYTES
                ? 0
                : UnaryFastPath.PREFIX_BYTES + bytes.getUnsignedInt(bytes.readerIndex() + 1);
    }
}
