package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.leme.machinery.stream.ChunkInputStream;
import io.leme.machinery.stream.ChunkOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The server's side of a WebSocket after its handshake.
///
/// Threads: one receives; any may send and close.
public final class WebSocketConnection implements DuplexStream {
    private static final int CHUNK_BYTES = 16 * 1024;

    private final DuplexStream below;
    private final WebSocketReader reader;
    private final FrameWriter writer;
    private final InputStream in = new ReceivedBytes();
    private final OutputStream out = new ChunkOutputStream(this::send);
    private final AtomicBoolean closed = new AtomicBoolean();

    public WebSocketConnection(DuplexStream below) {
        this.below = below;
        this.writer = new FrameWriter(below.out(), new WebSocket13FrameEncoder(false));
        this.reader = new WebSocketReader(below.in(), this::answerPing);
    }

    private void answerPing(byte[] payload) throws IOException {
        writer.write(new PongWebSocketFrame(Unpooled.wrappedBuffer(payload)));
    }

    /// The next text or binary message; null when the client has closed. What was not read of the
    /// message before is skipped.
    public @Nullable InputStream receive() throws IOException {
        return reader.nextMessage() ? reader : null;
    }

    /// Sends a binary message.
    public void send(byte[] message) throws IOException {
        writer.write(new BinaryWebSocketFrame(Unpooled.wrappedBuffer(message)));
    }

    public void sendText(String message) throws IOException {
        byte[] text = message.getBytes(StandardCharsets.UTF_8);
        writer.write(new TextWebSocketFrame(Unpooled.wrappedBuffer(text)));
    }

    /// The bytes of all messages.
    @Override
    public InputStream in() {
        return in;
    }

    /// Sends binary messages.
    @Override
    public OutputStream out() {
        return out;
    }

    /// Sends a normal close frame, and closes the connection.
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        try (below) {
            writer.write(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE, ""));
        } catch (IOException _) {
            // The client has disconnected first.
        }
    }

    private final class ReceivedBytes extends ChunkInputStream {
        @Override
        protected byte @Nullable [] nextChunk() throws IOException {
            byte[] chunk = new byte[CHUNK_BYTES];
            int count = reader.read(chunk);
            if (count >= 0) {
                return Arrays.copyOf(chunk, count);
            }
            return reader.nextMessage() ? new byte[0] : null;
        }
    }
}
