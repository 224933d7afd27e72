package io.leme.store.rpc.http2;

import io.grpc.Metadata;
import io.grpc.netty.CallHeaders;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.Statuses;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/// Reserves memory for each gRPC message that arrives in several frames, as soon as its prefix
/// gives its length, because gRPC would collect any number of them. The last message of a call
/// keeps its memory until the call ends. Belongs to the connection's event loop.
public final class MessageAdmission {
    private final Http2ConnectionHandler handler;
    private final Http2FrameListener grpc;
    private final InboundMemory memory;
    private final Http2Connection.PropertyKey key;

    /// The position of a stream in its current message.
    private static final class Position {
        int prefixBytes;
        int length;
        long missingBytes;
        InboundMemory.@Nullable Upload upload;

        void release() {
            if (upload != null) {
                upload.close();
                upload = null;
            }
        }
    }

    /// @param grpc gets the frames that are admitted
    public MessageAdmission(
            Http2ConnectionHandler handler, Http2FrameListener grpc, InboundMemory memory) {
        this.handler = handler;
        this.grpc = grpc;
        this.memory = memory;
        this.key = handler.connection().newKey();
    }

    /// Passes a frame to gRPC, or ends its call with "too many requests".
    ///
    /// @return the bytes that flow control may take as consumed
    public int receive(
            ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        Http2Stream stream = handler.connection().stream(id);
        Position position = stream.getProperty(key);
        if (position == null) {
            position = new Position();
            stream.setProperty(key, position);
        }
        if (!advance(context, stream, position, data)) {
            refuse(context, stream);
            return data.readableBytes() + padding;
        }
        if (position.missingBytes > 0) {
            // gRPC keeps the frame, and with it all else that was read into the same buffer.
            ByteBuf copy = data.copy();
            try {
                return grpc.onDataRead(context, id, copy, padding, endOfStream);
            } finally {
                copy.release();
            }
        }
        if (endOfStream && position.upload != null) {
            position.upload.complete();
        } else {
            position.release();
        }
        return grpc.onDataRead(context, id, data, padding, endOfStream);
    }

    /// Has to be called for each stream that ends.
    public void closed(Http2Stream stream) {
        Position position = stream.getProperty(key);
        if (position != null) {
            position.release();
        }
    }

    /// Returns false if a message begins for which there is no memory.
    private boolean advance(
            ChannelHandlerContext context, Http2Stream stream, Position position, ByteBuf data) {
        int at = data.readerIndex();
        int end = data.writerIndex();
        while (position.missingBytes < end - at) {
            at += (int) position.missingBytes;
            position.missingBytes = 0;
            // The four bytes of the length shift the prefix's flag out.
            position.length = (position.length << Byte.SIZE) | data.getUnsignedByte(at++);
            if (++position.prefixBytes == MessageStream.PREFIX_BYTES) {
                position.prefixBytes = 0;
                position.missingBytes = Integer.toUnsignedLong(position.length);
                position.release();
                // gRPC refuses a message above its limit by the prefix alone.
                if (position.missingBytes > end - at
                        && position.missingBytes <= memory.maxMessageBytes()) {
                    position.upload =
                            memory.begin(context.executor(), () -> evict(context, stream));
                    if (!position.upload.tryGrow(position.missingBytes)) {
                        return false;
                    }
                }
            }
        }
        position.missingBytes -= end - at;
        if (position.upload != null) {
            position.upload.received(end - at);
        }
        return true;
    }

    private void evict(ChannelHandlerContext context, Http2Stream stream) {
        try {
            refuse(context, stream);
        } catch (Http2Exception broken) {
            handler.onError(context, false, broken);
        }
        handler.flush(context);
    }

    /// A call that has begun to respond is only reset, with the code that clients read as
    /// RESOURCE_EXHAUSTED, because trailers would wait behind its responses.
    private void refuse(ChannelHandlerContext context, Http2Stream stream) throws Http2Exception {
        closed(stream);
        grpc.onRstStreamRead(context, stream.id(), Http2Error.CANCEL.code());
        refuse(context, stream, StoreError.TOO_MANY_REQUESTS);
    }

    /// Ends a call of which gRPC does not know.
    public void refuse(ChannelHandlerContext context, Http2Stream stream, StoreError error) {
        Http2Error reset = Http2Error.ENHANCE_YOUR_CALM;
        if (!stream.isHeadersSent()) {
            Http2Headers trailers = CallHeaders.trailersOnly(Statuses.of(error), new Metadata());
            var _ =
                    handler.encoder()
                            .writeHeaders(
                                    context, stream.id(), trailers, 0, true, context.newPromise());
            reset = Http2Error.NO_ERROR;
        }
        var _ = handler.resetStream(context, stream.id(), reset.code(), context.newPromise());
    }
}
