package io.leme.common.http2;

import static io.netty.handler.codec.http2.Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;
import static io.netty.handler.codec.http2.Http2CodecUtil.FRAME_HEADER_LENGTH;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/// The response to a call of [UnaryFastPath] in HTTP/2: headers, the message, and the status as
/// trailers. They are usually written at once. Netty's encoder writes errors, which have no
/// message, and the headers around a [SlicedMessage].
///
/// Belongs to the connection's event loop.
final class UnaryResponse implements FlowControlled {
    private static final Http2Headers HEADERS =
            new DefaultHttp2Headers().status("200").set("content-type", "application/grpc");
    private static final Http2Headers TRAILERS = new DefaultHttp2Headers().set("grpc-status", "0");
    private static final byte[] HEADER_BLOCK = encoded(HEADERS);
    private static final byte[] TRAILER_BLOCK = encoded(TRAILERS);

    private static final Http2Flags NO_FLAGS = new Http2Flags();
    private static final Http2Flags END_OF_HEADERS = new Http2Flags().endOfHeaders(true);
    private static final Http2Flags END_OF_STREAM =
            new Http2Flags().endOfHeaders(true).endOfStream(true);

    private final UnaryFastPath streams;
    private final Http2Stream stream;
    private final UnaryFastPath.Call call;
    private final ByteBuf message;
    private final @Nullable Http2Headers error;

    /// The bytes of the message that are still to be sent. Netty asks for them once more after the
    /// message was released.
    private int unsentBytes;

    private boolean headersWritten;

    /// @param message with gRPC's prefix
    /// @param error the whole response of a call that has failed
    UnaryResponse(
            UnaryFastPath streams,
            UnaryFastPath.Call call,
            ByteBuf message,
            @Nullable Http2Headers error) {
        this.streams = streams;
        this.stream = call.stream();
        this.call = call;
        this.message = message;
        this.unsentBytes = message.readableBytes();
        this.error = error;
    }

    /// Encodes names and values literally, so that the block is the same on every connection: it
    /// neither uses nor changes the connection's header compression table.
    private static byte[] encoded(Http2Headers headers) {
        ByteBuf block = Unpooled.buffer();
        try {
            new DefaultHttp2HeadersEncoder((name, value) -> true).encodeHeaders(0, headers, block);
        } catch (Http2Exception impossible) {
            throw new IllegalStateException(impossible);
        }
        return ByteBufUtil.getBytes(block);
    }

    /// Sends the response with the next flush, or as soon as flow control permits it.
    // A response that fails, for example for lack of memory, must not keep the others from being
    // sent.
    @SuppressWarnings("IllegalCatch")
    void send(ChannelHandlerContext context) {
        try {
            start(context);
        } catch (RuntimeException | Error broken) {
            streams.reset(stream, broken);
        }
    }

    private void start(ChannelHandlerContext context) {
        if (stream.state() == Http2Stream.State.CLOSED) {
            message.release();
        } else if (error != null) {
            endWith(error, context);
        } else if (unsentBytes <= DEFAULT_MAX_FRAME_SIZE) {
            streams.encoder().flowController().addFlowControlled(stream, this);
        } else {
            Http2ConnectionEncoder encoder = streams.encoder();
            var _ =
                    encoder.writeHeaders(
                            context, stream.id(), HEADERS, 0, false, context.newPromise());
            encoder.flowController()
                    .addFlowControlled(stream, new SlicedMessage(streams, call, message));
            endWith(TRAILERS, context);
        }
    }

    private void endWith(Http2Headers headers, ChannelHandlerContext context) {
        call.complete(error == null);
        var _ =
                streams.encoder()
                        .writeHeaders(context, stream.id(), headers, 0, true, context.newPromise());
    }

    @Override
    public int size() {
        return unsentBytes;
    }

    @Override
    public void write(ChannelHandlerContext context, int allowedBytes) {
        int bytes = Math.min(allowedBytes, unsentBytes);
        if (headersWritten) {
            // Flow control has split the message. gRPC has to see that more is sent, as below.
            var _ =
                    streams.encoder()
                            .frameWriter()
                            .writeData(
                                    context,
                                    stream.id(),
                                    message.readRetainedSlice(bytes),
                                    0,
                                    false,
                                    context.newPromise());
        } else {
            headersWritten = true;
            writeHeaders(context);
            frame(Http2FrameTypes.DATA, NO_FLAGS, bytes).writeBytes(message, bytes);
        }
        unsentBytes -= bytes;
        if (unsentBytes == 0) {
            frame(Http2FrameTypes.HEADERS, END_OF_STREAM, TRAILER_BLOCK.length)
                    .writeBytes(TRAILER_BLOCK);
        }
    }

    /// gRPC closes the connection of a client that sends too many pings, but does not count those
    /// that follow data from the server. So it has to see a write for each batch of responses: the
    /// first headers go through its frame writer.
    private void writeHeaders(ChannelHandlerContext context) {
        if (streams.isFirst()) {
            var _ =
                    streams.encoder()
                            .frameWriter()
                            .writeHeaders(
                                    context, stream.id(), HEADERS, 0, false, context.newPromise());
        } else {
            frame(Http2FrameTypes.HEADERS, END_OF_HEADERS, HEADER_BLOCK.length)
                    .writeBytes(HEADER_BLOCK);
        }
    }

    private ByteBuf frame(byte type, Http2Flags flags, int bytes) {
        ByteBuf buffer = streams.frames().buffer(FRAME_HEADER_LENGTH + bytes);
        Http2CodecUtil.writeFrameHeader(buffer, bytes, type, flags, stream.id());
        return buffer;
    }

    @Override
    public void writeComplete() {
        message.release();
        call.complete(true);
        streams.end(stream);
    }

    /// Called when the stream has ended, or when there is no memory left.
    @Override
    public void error(ChannelHandlerContext context, Throwable cause) {
        message.release();
        streams.reset(stream, cause);
    }

    @Override
    public boolean merge(ChannelHandlerContext context, FlowControlled next) {
        return false;
    }
}
