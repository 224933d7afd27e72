package io.leme.store.net;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/// Reads what one side of an HTTP/2 connection has sent, which must be valid.
public final class Http2Responses extends Http2FrameAdapter {
    private final Map<Integer, StringBuilder> open = new HashMap<>();

    /// The data and the status of gRPC of each stream that has ended.
    public final Map<Integer, String> ended = new TreeMap<>();

    /// Whether a stream or the connection has ended with an error of HTTP/2.
    private boolean hasErrors;

    /// @throws AssertionError if a frame says that its sender has failed by itself
    public Http2Responses(byte[] written) throws Http2Exception {
        ChannelHandlerContext context =
                new EmbeddedChannel(new ChannelOutboundHandlerAdapter()).pipeline().firstContext();
        ByteBuf frames = Unpooled.wrappedBuffer(written);
        try (var reader = new DefaultHttp2FrameReader()) {
            reader.maxFrameSize(Http2CodecUtil.MAX_FRAME_SIZE_UPPER_BOUND);
            reader.readFrame(context, frames, this);
        }
        assertThat(frames.isReadable()).as("an incomplete frame").isFalse();
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last) {
        add(id, data.toString(ISO_8859_1), last);
        return 0;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int padding,
            boolean last) {
        add(id, "[" + headers.status() + " " + headers.get("grpc-status") + "]", last);
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last) {
        onHeadersRead(context, id, headers, padding, last);
    }

    private void add(int id, String part, boolean last) {
        assertThat(ended.containsKey(id)).as("a frame after the end of its stream").isFalse();
        open.computeIfAbsent(id, _ -> new StringBuilder()).append(part);
        if (last) {
            ended.put(id, open.remove(id).toString());
        }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int id, long code) {
        hasErrors |= code != Http2Error.NO_ERROR.code();
    }

    @Override
    public void onGoAwayRead(
            ChannelHandlerContext context, int lastId, long code, ByteBuf details) {
        hasErrors |= code != Http2Error.NO_ERROR.code();
        assertThat(code).as(details.toString(UTF_8)).isNotEqualTo(Http2Error.INTERNAL_ERROR.code());
    }

    public boolean hasErrors() {
        return hasErrors;
    }
}
