package io.leme.gateway.http.wire;

import io.leme.machinery.stream.ChunkOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Reads the messages of a WebSocket client (RFC 6455), one at a time and as their bytes arrive.
/// Netty's decoder would hold each frame whole, and the client chooses its size.
///
/// Threads: one.
final class WebSocketReader extends InputStream {
    private static final int FINAL = 0x80;
    private static final int MASKED = 0x80;

    /// Opcodes. They are read together with the reserved bits, which must be zero.
    private static final int CONTINUATION = 0;

    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;

    /// The two values above this length say that one of 16 or of 64 bits follows.
    private static final int MAX_SHORT_LENGTH = 125;

    private final DataInputStream in;
    private final ChunkOutputStream.Receiver pings;
    private final byte[] mask = new byte[4];
    private long length;
    private long position;
    private boolean lastFrame = true;
    private boolean closed;

    /// @param pings gets the payload of each ping, which may be empty
    WebSocketReader(InputStream in, ChunkOutputStream.Receiver pings) {
        this.in = new DataInputStream(in);
        this.pings = pings;
    }

    /// Skips the rest of the current message, and waits for the next text or binary one.
    ///
    /// @return false if the client has closed
    boolean nextMessage() throws IOException {
        if (hasMore()) {
            transferTo(OutputStream.nullOutputStream());
        }
        return nextDataFrame();
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? Byte.toUnsignedInt(unmask(in.readByte())) : -1;
    }

    /// @return -1 at the end of the current message
    @Override
    public int read(byte[] target, int offset, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int count = in.read(target, offset, (int) Math.min(most, length - position));
        if (count < 0) {
            throw new EOFException("the connection was closed within a frame");
        }
        for (int i = offset; i < offset + count; i++) {
            target[i] = unmask(target[i]);
        }
        return count;
    }

    private byte unmask(byte next) {
        return (byte) (next ^ mask[(int) (position++ % mask.length)]);
    }

    /// Whether the current message has more bytes.
    private boolean hasMore() throws IOException {
        while (position == length) {
            if (lastFrame || !nextDataFrame()) {
                return false;
            }
        }
        return true;
    }

    /// Reads up to the payload of the next data frame, and handles the control frames before it.
    private boolean nextDataFrame() throws IOException {
        while (!closed) {
            int first = in.read();
            if (first < 0) {
                break;
            }
            readLengthAndMask();
            int opcode = first & ~FINAL;
            boolean isFinal = (first & FINAL) != 0;
            if (opcode < CLOSE) {
                require(lastFrame ? opcode == TEXT || opcode == BINARY : opcode == CONTINUATION);
                lastFrame = isFinal;
                return true;
            }
            require(opcode <= PONG && isFinal && length <= MAX_SHORT_LENGTH);
            handleControlFrame(opcode);
        }
        return false;
    }

    private void readLengthAndMask() throws IOException {
        int second = in.readUnsignedByte();
        require((second & MASKED) != 0);
        length =
                switch (second & ~MASKED) {
                    case MAX_SHORT_LENGTH + 1 -> in.readUnsignedShort();
                    case MAX_SHORT_LENGTH + 2 -> in.readLong();
                    default -> second & ~MASKED;
                };
        require(length >= 0);
        position = 0;
        in.readFully(mask);
    }

    private void handleControlFrame(int opcode) throws IOException {
        byte[] payload = readNBytes((int) length);
        closed = opcode == CLOSE;
        if (opcode == PING) {
            pings.accept(payload);
        }
    }

    private static void require(boolean valid) throws IOException {
        if (!valid) {
            throw new IOException("a WebSocket frame is not valid");
        }
    }
}
