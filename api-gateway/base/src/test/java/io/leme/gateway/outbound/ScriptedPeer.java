package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// The server's end of a connection, on which a test reads and writes bytes as Latin-1 text.
record ScriptedPeer(Socket socket) {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RESET = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GO_AWAY = 7;

    ScriptedPeer secured(SSLContext tls, String protocol) throws IOException {
        var secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
        secure.setHandshakeApplicationProtocolSelector((_, _) -> protocol);
        return new ScriptedPeer(secure);
    }

    String readUntil(String end) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            text.append((char) in.readUnsignedByte());
        }
        return text.toString();
    }

    String readHeader() throws IOException {
        return readUntil("\r\n\r\n");
    }

    void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /// Skips frames of HTTP/2 up to one of this type, and returns its stream.
    int readFrame(int type) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xFF) == type) {
                return stream;
            }
        }
    }

    void writeFrame(int type, int flags, int stream, String hex) throws IOException {
        String header = "%06x%02x%02x%08x".formatted(hex.length() / 2, type, flags, stream);
        socket.getOutputStream().write(HexFormat.of().parseHex(header + hex));
    }

    /// Answers with the status 200 and the body `ok`.
    void answer(int stream) throws IOException {
        writeFrame(HEADERS, 4, stream, "88");
        writeFrame(DATA, 1, stream, "6f6b");
    }
}
