package io.leme.gateway.http.wire;

import io.leme.gateway.http.DuplexStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The server's side of a WebSocket after its handshake.
///
/// Threads: one receives; any may send and close.
public final class WebSocketConnection implements DuplexStream {
    private static final int MAX_MESSAGE_BYTES = 4 * 1024 * 1024;

    private static final WebSocketDecoderConfig DECODING =
            WebSocketDecoderConfig.newBuilder()
                    .maxFramePayloadLength(MAX_MESSAGE_BYTES)
                    .closeOnProtocolViolation(false)
                    .build();

    private final DuplexStream below;
    private final FrameReader reader;
    private final FrameWriter writer;
    private final InputStream in = new ChunkInputStream(this::receive);
    private final OutputStream out = new ChunkOutputStream(this::send);
    private final AtomicBoolean closed = new AtomicBoolean();

    public WebSocketConnection(DuplexStream below) {
        this.below = below;
        this.reader =
                new FrameReader(
                        below.in(),
                        new WebSocket13FrameDecoder(DECODING),
                        new WebSocketFrameAggregator(MAX_MESSAGE_BYTES));
        this.writer = new FrameWriter(below.out(), new WebSocket13FrameEncoder(false));
    }

    /// The next text or binary message; null when the client has closed. Answers pings meanwhile.
    public byte @Nullable [] receive() throws IOException {
        while (reader.next() instanceof WebSocketFrame frame) {
            if (frame instanceof CloseWebSocketFrame) {
                break;
            } else if (frame instanceof PingWebSocketFrame) {
                writer.write(new PongWebSocketFrame(frame.content()));
            } else if (!(frame instanceof PongWebSocketFrame)) {
                return ByteBufUtil.getBytes(frame.content());
            }
        }
        return null;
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

    /// Says that the session has ended as planned, and closes the connection.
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
}
