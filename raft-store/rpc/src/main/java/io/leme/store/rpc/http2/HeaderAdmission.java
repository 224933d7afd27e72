package io.leme.store.rpc.http2;

import io.leme.store.error.StoreError;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;

/// Counts headers that arrive in several frames in the account of their connection. It precedes the
/// HTTP/2 decoder, which buffers them without a callback until they are complete. Belongs to the
/// connection's event loop.
public final class HeaderAdmission extends ChannelInboundHandlerAdapter {
    private static final int PREFACE_BYTES = 24;

    private final ConnectionAccount account;

    /// The first four bytes of a frame, its length and its type, as far as they were read.
    private int start;

    private int startBytes;
    private int bytesToNextFrame = PREFACE_BYTES;
    private long continuedBytes;

    public HeaderAdmission(ConnectionAccount account) {
        this.account = account;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (advance(bytes)) {
            context.fireChannelRead(bytes);
            return;
        }

        // Headers can't be skipped, because later ones refer to them.
        bytes.release();
        context.fireExceptionCaught(
                Http2Exception.connectionError(
                        Http2Error.ENHANCE_YOUR_CALM, StoreError.TOO_MANY_STREAMS.text()));
        var _ = context.close();
    }

    /// Returns false if a frame begins for which there is no memory.
    private boolean advance(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (bytesToNextFrame < end - at) {
            at += bytesToNextFrame;
            bytesToNextFrame = 0;
            start = (start << Byte.SIZE) | bytes.getUnsignedByte(at++);
            if (++startBytes == Integer.BYTES && !beginFrame(start >>> Byte.SIZE, (byte) start)) {
                return false;
            }
        }
        bytesToNextFrame -= end - at;
        return true;
    }

    private boolean beginFrame(int length, byte type) {
        startBytes = 0;
        bytesToNextFrame = Http2CodecUtil.FRAME_HEADER_LENGTH - Integer.BYTES + length;
        continuedBytes = type == Http2FrameTypes.CONTINUATION ? continuedBytes + length : 0;
        return account.tryHoldHeaders(continuedBytes);
    }
}
