package io.leme.store.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/// A connection on which a test writes HTTP/1.1 and WebSocket frames byte by byte.
public final class RawConnection implements Closeable {
    private final SocketChannel socket;
    private final InputStream input;

    /// Connects without TLS, to a port or a Unix socket.
    public RawConnection(URI url) throws IOException {
        socket = SocketChannel.open(ListenSocket.address(url));
        input = Channels.newInputStream(socket);
    }

    /// @param headers each with its line break
    public static String post(String path, String headers, String body) {
        return "POST %s HTTP/1.1\r\n%sContent-Length: %d\r\n\r\n%s"
                .formatted(path, headers, body.length(), body);
    }

    /// @param headers each with its line break
    public static String upgrade(String path, String headers) {
        return "GET %s HTTP/1.1\r\n%sConnection: keep-alive, Upgrade\r\nUpgrade: websocket\r\n"
                        .formatted(path, headers)
                + "Sec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
    }

    /// The beginning of a WebSocket frame with a text of 64 KiB or more, whose mask is zero.
    public static String largeFrameHead(int bytes) {
        ByteBuffer head = ByteBuffer.allocate(14).put((byte) 0x81).put((byte) 0xFF).putLong(bytes);
        return new String(head.array(), ISO_8859_1);
    }

    /// Sends one byte for each character.
    public RawConnection send(String text) throws IOException {
        socket.write(ByteBuffer.wrap(text.getBytes(ISO_8859_1)));
        return this;
    }

    /// Reads up to the end of the next occurrence of `end`.
    public String readThrough(String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end, Math.max(0, text.length() - end.length())) < 0) {
            int next = input.read();
            if (next < 0) {
                throw new EOFException("closed after: " + text);
            }
            text.append((char) next);
        }
        return text.toString();
    }

    public String readHead() throws IOException {
        return readThrough("\r\n\r\n");
    }

    /// Reads until the server closes the connection.
    public String readRest() throws IOException {
        return new String(input.readAllBytes(), ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
