package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;

/// Writes the frames of one stream of a connection.
///
/// Threads: the event loop.
final class StreamOutput {
    /// The memory of a waiting write beside its message: buffers, promises and queue entries.
    private static final int WRITE_BYTES = 512;

    private static final Http2Flags NO_FLAGS = new Http2Flags();

    private final PeerConnection connection;
    private final ChannelHandlerContext context;
    private final Http2ConnectionEncoder encoder;
    private final Http2Stream stream;
    private final boolean serving;
    private boolean responseBegun;
    private boolean ended;

    StreamOutput(
            PeerConnection connection,
            ChannelHandlerContext context,
            Http2ConnectionEncoder encoder,
            Http2Stream stream) {
        this.connection = connection;
        this.context = context;
        this.encoder = encoder;
        this.stream = stream;
        this.serving = encoder.connection().isServer();
    }

    PeerConnection connection() {
        return connection;
    }

    /// May be called by any thread.
    boolean isRetired() {
        return connection.isRetired();
    }

    /// @param done runs when the socket has taken the message, or never will
    void write(OutboundMessage message, Runnable done) {
        if (!isWritable()) {
            done.run();
            return;
        }
        if (serving && !responseBegun) {
            responseBegun = true;
            writeHeaders(GrpcHeaders.response(), false);
        }
        int size = message.size();
        int length = MessageReader.PREFIX_BYTES + size;
        ByteBuf bytes = context.alloc().ioBuffer(Http2CodecUtil.FRAME_HEADER_LENGTH + length);
        Http2CodecUtil.writeFrameHeader(bytes, length, Http2FrameTypes.DATA, NO_FLAGS, stream.id());
        bytes.writeByte(0).writeInt(size);
        message.writeTo(bytes.internalNioBuffer(bytes.writerIndex(), size));
        bytes.writerIndex(bytes.writerIndex() + size);
        ChannelPromise written = countedPromise(size).addListener(_ -> done.run());
        if (tryTakeWindow(length)) {
            var _ = context.write(bytes, written);
        } else {
            bytes.skipBytes(Http2CodecUtil.FRAME_HEADER_LENGTH);
            var _ = encoder.writeData(context, stream.id(), bytes, 0, false, written);
        }
        connection.flushSoon();
    }

    /// Charges one frame to the windows if it need not wait. It then bypasses the queue of Netty's
    /// flow controller, which costs more than encrypting a small message.
    private boolean tryTakeWindow(int length) {
        Http2RemoteFlowController windows = encoder.flowController();
        Http2Stream whole = encoder.connection().connectionStream();
        if (length > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE
                || length > Math.min(windows.windowSize(stream), windows.windowSize(whole))
                || windows.hasFlowControlled(stream)
                || !context.channel().isWritable()) {
            return false;
        }
        try {
            windows.incrementWindowSize(stream, -length);
            windows.incrementWindowSize(whole, -length);
            return true;
        } catch (Http2Exception overflow) {
            throw new IllegalStateException("a window that shrinks cannot overflow", overflow);
        }
    }

    void complete() {
        if (serving) {
            writeTrailers(GrpcCode.OK, "");
        } else if (isWritable()) {
            ended = true;
            var _ =
                    encoder.writeData(
                            context,
                            stream.id(),
                            Unpooled.EMPTY_BUFFER,
                            0,
                            true,
                            context.newPromise());
            connection.flushSoon();
        }
    }

    /// Only the serving side can name a status.
    void fail(StreamException failure) {
        if (serving) {
            writeTrailers(failure.status(), failure.description());
        } else {
            reset();
        }
    }

    void reset() {
        ended = true;
        if (stream.state() != Http2Stream.State.CLOSED) {
            var _ =
                    encoder.writeRstStream(
                            context, stream.id(), Http2Error.CANCEL.code(), context.newPromise());
            connection.flushSoon();
        }
    }

    /// Lets the other side send so many bytes more.
    void consumed(int bytes) {
        try {
            if (encoder.connection().local().flowController().consumeBytes(stream, bytes)) {
                connection.flushSoon();
            }
        } catch (Http2Exception broken) {
            reset();
        }
    }

    private boolean isWritable() {
        return !ended && stream.state().localSideOpen();
    }

    private void writeTrailers(GrpcCode status, String description) {
        if (isWritable()) {
            ended = true;
            Http2Headers trailers =
                    responseBegun ? new DefaultHttp2Headers() : GrpcHeaders.response();
            writeHeaders(GrpcHeaders.withStatus(trailers, status, description), true);
            connection.flushSoon();
        }
    }

    private void writeHeaders(Http2Headers headers, boolean last) {
        var _ = encoder.writeHeaders(context, stream.id(), headers, 0, last, countedPromise(0));
    }

    /// A reply counts for its connection until the socket has taken it. A caller bounds its
    /// requests itself.
    private ChannelPromise countedPromise(int messageBytes) {
        if (!serving) {
            return context.newPromise();
        }
        long bytes = (long) WRITE_BYTES + messageBytes;
        connection.addReplyBytes(bytes);
        return context.newPromise().addListener(_ -> connection.addReplyBytes(-bytes));
    }
}
