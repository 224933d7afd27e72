package io.leme.common.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2FrameWriter;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;

/// Writes a large response in slices, and reports each one that the socket has taken. Netty's
/// encoder is not used, because it merges writes and reports them once per flow-control window.
///
/// Belongs to the connection's event loop.
final class SlicedMessage implements FlowControlled {
    private static final int SLICE_BYTES = 64 * 1024;

    private final UnaryFastPath streams;
    private final UnaryFastPath.Call call;
    private final ByteBuf message;

    /// Kept apart from the message, because Netty asks for the size after the message is released.
    private int unsentBytes;

    SlicedMessage(UnaryFastPath streams, UnaryFastPath.Call call, ByteBuf message) {
        this.streams = streams;
        this.call = call;
        this.message = message;
        this.unsentBytes = message.readableBytes();
    }

    @Override
    public int size() {
        return unsentBytes;
    }

    @Override
    public void write(ChannelHandlerContext context, int allowedBytes) {
        Http2FrameWriter frames = streams.encoder().frameWriter();
        for (int left = Math.min(allowedBytes, unsentBytes); left > 0; left -= SLICE_BYTES) {
            ByteBuf slice = message.readRetainedSlice(Math.min(left, SLICE_BYTES));
            unsentBytes -= slice.readableBytes();
            var sent = context.newPromise().addListener(_ -> call.progressed());
            var _ = frames.writeData(context, call.stream().id(), slice, 0, false, sent);
        }
    }

    @Override
    public void writeComplete() {
        message.release();
    }

    /// Called when the stream has ended, or when there is no memory left.
    @Override
    public void error(ChannelHandlerContext context, Throwable cause) {
        message.release();
        streams.reset(call.stream(), cause);
    }

    @Override
    public boolean merge(ChannelHandlerContext context, FlowControlled next) {
        return false;
    }
}
