package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyPingFrame;
import io.netty.handler.codec.spdy.DefaultSpdyRstStreamFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdyStreamStatus;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// SPDY/3.1 as Kubernetes uses it: only the client opens streams, and there is no flow control.
///
/// Threads: one runs [#receive]; any may open and use streams.
public final class SpdyConnection {
    public static final int MAX_STREAMS = 256;

    /// Each open stream keeps its headers. Those of Kubernetes' clients are three short ones.
    private static final int MAX_HEADERS = 8;

    private static final int MAX_HEADER_BYTES = 512;

    private final FrameReader reader;
    private final FrameWriter writer;
    private final Map<Integer, SpdyStream> streams = new ConcurrentHashMap<>();
    private int nextStreamId = 1;

    /// Drops settings, which Netty would collect: one frame may have two million.
    private static final class Decoder extends SpdyFrameCodec {
        private static final int MAX_CHUNK_BYTES = 8192;

        /// The last three arguments are the smallest for a compressor, which is not used here.
        Decoder() {
            super(SpdyVersion.SPDY_3_1, MAX_CHUNK_BYTES, MAX_HEADER_BYTES, 0, 9, 1);
        }

        @Override
        public void readSetting(int id, int value, boolean persistValue, boolean persisted) {}
    }

    public SpdyConnection(DuplexStream below) {
        this.reader = new FrameReader(below.in(), new Decoder());
        this.writer = new FrameWriter(below.out(), new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    }

    /// Opens a stream as the client.
    ///
    /// @param headers names in lower case
    public synchronized SpdyStream open(Map<String, String> headers) throws IOException {
        var frame = new DefaultSpdySynStreamFrame(nextStreamId, 0, (byte) 0);
        headers.forEach(frame.headers()::add);
        var stream = new SpdyStream(this, nextStreamId, headers);
        streams.put(nextStreamId, stream);
        nextStreamId += 2;
        writer.write(frame);
        return stream;
    }

    /// Reads frames until the connection ends, which ends the input of all streams.
    ///
    /// @param accepted gets the streams that the peer opens; must not block
    public void receive(Consumer<SpdyStream> accepted) throws IOException {
        try {
            for (Object frame = reader.next(); frame != null; frame = reader.next()) {
                switch (frame) {
                    case SpdySynStreamFrame opening -> accept(opening, accepted);
                    case SpdyDataFrame data -> deliver(data);
                    case SpdyRstStreamFrame reset -> forget(reset.streamId());
                    case SpdyPingFrame ping -> writer.write(new DefaultSpdyPingFrame(ping.id()));
                    default -> {
                        // Replies, settings and window updates say nothing that is needed.
                    }
                }
            }
        } finally {
            streams.keySet().forEach(this::forget);
        }
    }

    private void accept(SpdySynStreamFrame frame, Consumer<SpdyStream> accepted)
            throws IOException {
        int id = frame.streamId();
        boolean valid = !frame.isInvalid() && !frame.isTruncated() && !streams.containsKey(id);
        if (!valid || frame.headers().size() > MAX_HEADERS || streams.size() >= MAX_STREAMS) {
            writer.write(new DefaultSpdyRstStreamFrame(id, SpdyStreamStatus.REFUSED_STREAM));
            return;
        }
        Map<String, String> headers = new HashMap<>();
        frame.headers()
                .iteratorAsString()
                .forEachRemaining(each -> headers.putIfAbsent(each.getKey(), each.getValue()));
        var stream = new SpdyStream(this, id, headers);
        streams.put(id, stream);
        var reply = new DefaultSpdySynReplyFrame(id);
        // Without a header, Netty omits the count of headers, which client-go requires.
        reply.headers().add(":status", "200");
        writer.write(reply);
        if (frame.isLast()) {
            stream.received().finish();
        }
        accepted.accept(stream);
    }

    private void deliver(SpdyDataFrame frame) throws IOException {
        SpdyStream stream = streams.get(frame.streamId());
        if (stream != null) {
            stream.received().put(ByteBufUtil.getBytes(frame.content()));
            if (frame.isLast()) {
                stream.received().finish();
            }
        }
    }

    void send(int streamId, byte[] data, boolean last) throws IOException {
        if (!streams.containsKey(streamId)) {
            throw new IOException("the stream is closed");
        }
        writer.write(
                new DefaultSpdyDataFrame(streamId, Unpooled.wrappedBuffer(data)).setLast(last));
    }

    void forget(int streamId) {
        SpdyStream stream = streams.remove(streamId);
        if (stream != null) {
            stream.received().finish();
        }
    }
}
