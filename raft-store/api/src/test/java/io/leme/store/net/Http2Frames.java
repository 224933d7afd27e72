package io.leme.store.net;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;

/// Writes the bytes of HTTP/2 frames. Headers are literal, so that mutations change their text and
/// frames can be moved.
public final class Http2Frames {
    public static final int END_STREAM = 1;
    public static final int END_HEADERS = 4;
    private static final int PADDED = 8;

    private final ByteBuf bytes = Unpooled.buffer();

    /// What a client sends first.
    public static byte[] preface() {
        var frames = new Http2Frames();
        frames.bytes.writeBytes(FuzzInputs.bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
        return frames.frame(Http2FrameTypes.SETTINGS, 0, 0).toArray();
    }

    /// A message with gRPC's prefix.
    public static byte[] message(byte[] content) {
        return ByteBuffer.allocate(5 + content.length)
                .put((byte) 0)
                .putInt(content.length)
                .put(content)
                .array();
    }

    public Http2Frames frame(byte type, int flags, int stream, byte... payload) {
        bytes.writeMedium(payload.length)
                .writeByte(type)
                .writeByte(flags)
                .writeInt(stream)
                .writeBytes(payload);
        return this;
    }

    /// @param fields names and values, in turns
    public Http2Frames headers(int stream, int flags, String... fields) {
        return frame(Http2FrameTypes.HEADERS, flags, stream, block(fields));
    }

    /// @param fields names and values, in turns, each shorter than 127 bytes
    public static byte[] block(String... fields) {
        var block = new StringBuilder();
        for (int i = 0; i < fields.length; i++) {
            block.append(i % 2 == 0 ? "\0" : "")
                    .append((char) fields[i].length())
                    .append(fields[i]);
        }
        return FuzzInputs.bytes(block.toString());
    }

    /// The headers of a call of gRPC.
    public Http2Frames call(int stream, String path, String... more) {
        Stream<String> usual =
                Stream.of(
                        ":method",
                        "POST",
                        ":scheme",
                        "http",
                        ":path",
                        path,
                        ":authority",
                        "a",
                        "content-type",
                        "application/grpc",
                        "te",
                        "trailers");
        return headers(
                stream, END_HEADERS, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    public Http2Frames data(int stream, int flags, byte... payload) {
        return frame(Http2FrameTypes.DATA, flags, stream, payload);
    }

    /// Sends the bytes in two frames, of which the first is padded.
    public Http2Frames splitData(int stream, int flags, byte[] payload) {
        int half = payload.length / 2;
        byte[] padded = ByteBuffer.allocate(half + 3).put((byte) 2).put(payload, 0, half).array();
        return data(stream, PADDED, padded)
                .data(stream, flags, Arrays.copyOfRange(payload, half, payload.length));
    }

    /// Frames that either side may send about an open stream, ending with its reset.
    public Http2Frames controls(int stream) {
        return frame(Http2FrameTypes.PING, 0, 0, new byte[8])
                .frame(Http2FrameTypes.SETTINGS, 0, 0, new byte[] {0, 4, 0, 0, 0, 9})
                .frame(Http2FrameTypes.PRIORITY, 0, stream, new byte[] {0, 0, 0, 0, 1})
                .frame(Http2FrameTypes.WINDOW_UPDATE, 0, stream, new byte[] {0, 0, 1, 0})
                .frame(Http2FrameTypes.RST_STREAM, 0, stream, new byte[] {0, 0, 0, 8});
    }

    public byte[] toArray() {
        return ByteBufUtil.getBytes(bytes);
    }
}
