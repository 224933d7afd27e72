package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/// Writes the frames of one stream of a connection.
///
/// Threads: the event loop.
final class StreamOutput {
    /// The memory of a waiting write beside its message: buffers, promises and queue entries.
    private static final int WRITE_BYTES = 512;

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
        ByteBuf bytes = context.alloc().ioBuffer(MessageReader.PREFIX_BYTES + size);
        bytes.writeByte(0).writeInt(size);
        message.writeTo(bytes.internalNioBuffer(MessageReader.PREFIX_BYTES, size));
        bytes.writerIndex(MessageReader.PREFIX_BYTES + size);
        ChannelPromise written = countedPromise(size).addListener(_ -> done.run());
        var _ = encoder.writeData(context, stream.id(), bytes, 0, false, written);
        connection.flushSoon();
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
