package io.leme.common.http2;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Delays the acknowledgement of the pings by which Go's gRPC client sizes its windows. That client
/// pings after each message unless a ping is unanswered, so at a light load every response and
/// every event would cost a second read and a second write on both sides. Other pings are answered
/// at once.
///
/// Belongs to the connection's event loop.
public final class BandwidthPings {
    static final long PAYLOAD = 0x02041010_090e0707L;
    static final Duration MAX_DELAY = Duration.ofSeconds(1);

    /// After so many bytes the client may need a larger window.
    static final int MAX_BYTES = 256 << 10;

    private static final byte[] ACK =
            ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH + Long.BYTES)
                    .putInt(Long.BYTES << Byte.SIZE | Http2FrameTypes.PING)
                    .put((byte) Http2Flags.ACK)
                    .putInt(Http2CodecUtil.CONNECTION_STREAM_ID)
                    .putLong(PAYLOAD)
                    .array();

    private final FrameCoalescer frames;

    /// Null unless an answer is owed.
    private @Nullable Future<?> timeout;

    private long flushedBytes;

    BandwidthPings(FrameCoalescer frames) {
        this.frames = frames;
    }

    /// Called for each ping, right after Netty has written its answer.
    public void received(ChannelHandlerContext connection, long payload) {
        if (payload == PAYLOAD && timeout == null && frames.takeBack(ACK)) {
            flushedBytes = 0;
            Runnable late =
                    () -> {
                        answer();
                        connection.flush();
                    };
            timeout =
                    connection.executor().schedule(late, MAX_DELAY.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /// Called between two frames, when so many bytes are about to be flushed.
    void flushing(long bytes) {
        flushedBytes += bytes;
        if (timeout != null && flushedBytes >= MAX_BYTES) {
            answer();
        }
    }

    private void answer() {
        cancel();
        frames.buffer(ACK.length).writeBytes(ACK);
    }

    void cancel() {
        if (timeout != null) {
            timeout.cancel(false);
            timeout = null;
        }
    }
}
