package io.leme.store.rpc.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Writes the frames of a WebSocket: a text message for each line, pongs, and the close frame.
///
/// Threads: any for the methods of the sink, the connection's event loop for the others.
final class WebSocketWriter implements HttpReply.Sink {
    private final Channel connection;
    private boolean closed;
    private boolean writingPong;

    /// The data of the latest ping that has no pong yet. Earlier ones need none (RFC 6455, 5.5.3),
    /// so a client that pings without reading takes no memory.
    private byte @Nullable [] ping;

    WebSocketWriter(Channel connection) {
        this.connection = connection;
    }

    /// A WebSocket has no status: an error is a message.
    @Override
    public void begin(HttpResponseStatus status) {}

    @Override
    public void write(String line, Runnable written) {
        byte[] text = line.getBytes(StandardCharsets.UTF_8);
        connection.eventLoop().execute(() -> send(text, written));
    }

    private void send(byte[] text, Runnable written) {
        if (closed) {
            return;
        }
        HttpReply.Sink.onSuccess(
                connection.writeAndFlush(new TextWebSocketFrame(Unpooled.wrappedBuffer(text))),
                written);
    }

    @Override
    public void end() {
        connection.eventLoop().execute(() -> close(WebSocketCloseStatus.NORMAL_CLOSURE));
    }

    /// Sends an error as the last message.
    void fail(String error, WebSocketCloseStatus status) {
        send(error.getBytes(StandardCharsets.UTF_8), () -> {});
        close(status);
    }

    /// Sends the close frame, and ends the connection if the client does not answer it.
    void close(WebSocketCloseStatus status) {
        if (!closed) {
            closed = true;
            var _ =
                    connection
                            .writeAndFlush(new CloseWebSocketFrame(status))
                            .addListener(_ -> Http1Handler.closeAfterLinger(connection));
        }
    }

    void pong(PingWebSocketFrame frame) {
        ping = ByteBufUtil.getBytes(frame.content());
        sendPong();
    }

    private void sendPong() {
        byte[] data = ping;
        if (data == null || writingPong || closed) {
            return;
        }
        ping = null;
        writingPong = true;
        var _ =
                connection
                        .writeAndFlush(new PongWebSocketFrame(Unpooled.wrappedBuffer(data)))
                        .addListener(_ -> {
                            writingPong = false;
                            sendPong();
                        });
    }
}
