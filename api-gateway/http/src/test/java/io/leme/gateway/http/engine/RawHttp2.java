package io.leme.gateway.http.engine;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;

/// A connection whose HTTP/2 frames a test writes and reads itself.
record RawHttp2(Socket socket) implements AutoCloseable {
    record Frame(int stream, ByteBuffer payload) {}

    /// @param windowBytes that the server may send on each stream
    static RawHttp2 connect(InetSocketAddress server, int windowBytes)
            throws IOException, GeneralSecurityException {
        Socket socket = TestPort.context().getSocketFactory().createSocket();
        socket.setReceiveBufferSize(1 << 16);
        socket.connect(server);
        socket.getOutputStream().write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
        var client = new RawHttp2(socket);
        var settings =
                ByteBuffer.allocate(6)
                        .putChar(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                        .putInt(windowBytes);
        client.write(Http2FrameTypes.SETTINGS, new Http2Flags(), 0, settings.array());
        client.write(
                Http2FrameTypes.WINDOW_UPDATE,
                new Http2Flags(),
                0,
                ByteBuffer.allocate(4).putInt(1 << 30).array());
        return client;
    }

    /// Sends the headers of a gRPC call.
    void call(int stream, String path) throws IOException, Http2Exception {
        var headers =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("https")
                        .authority("localhost")
                        .path(path)
                        .set("content-type", "application/grpc");
        ByteBuf block = Unpooled.wrappedBuffer(new byte[256]).clear();
        new DefaultHttp2HeadersEncoder((_, _) -> true).encodeHeaders(stream, headers, block);
        write(
                Http2FrameTypes.HEADERS,
                new Http2Flags().endOfHeaders(true),
                stream,
                ByteBufUtil.getBytes(block));
    }

    /// Sends only gRPC's length prefix. For an empty message, it also ends the stream.
    void announce(int stream, int messageBytes) throws IOException {
        write(
                Http2FrameTypes.DATA,
                new Http2Flags().endOfStream(messageBytes == 0),
                stream,
                ByteBuffer.allocate(5).putInt(1, messageBytes).array());
    }

    private void write(byte type, Http2Flags flags, int stream, byte[] payload) throws IOException {
        ByteBuf frame =
                Unpooled.wrappedBuffer(
                                new byte[Http2CodecUtil.FRAME_HEADER_LENGTH + payload.length])
                        .clear();
        Http2CodecUtil.writeFrameHeader(frame, payload.length, type, flags, stream);
        socket.getOutputStream().write(frame.writeBytes(payload).array());
    }

    /// Skips frames of other types, and those of the connection.
    Frame next(byte type) throws IOException {
        var input = new DataInputStream(socket.getInputStream());
        while (true) {
            int lengthAndType = input.readInt();
            input.skipNBytes(1);
            int stream = input.readInt();
            byte[] payload = input.readNBytes(lengthAndType >>> Byte.SIZE);
            if ((byte) lengthAndType == type && stream != 0) {
                return new Frame(stream, ByteBuffer.wrap(payload));
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
