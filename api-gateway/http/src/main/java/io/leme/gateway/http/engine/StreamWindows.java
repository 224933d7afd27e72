package io.leme.gateway.http.engine;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.common.http2.UnaryFastPath;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import java.util.function.IntConsumer;

/// Widens a request's HTTP/2 window once memory is reserved for its body, because the body would
/// otherwise take a round trip for every [ArmeriaServer#WINDOW_BYTES]. Armeria does not expose a
/// request's stream ID, so this listener records the ID of the last headers that it has forwarded.
///
/// Threads: the event loop of one connection.
final class StreamWindows extends Http2FrameListenerDecorator {
    private static final AttributeKey<StreamWindows> KEY =
            AttributeKey.valueOf(StreamWindows.class, "windows");

    private final ChannelHandlerContext connection;
    private final Http2ConnectionHandler armeria;
    private int lastStream;

    /// @param connection the context of Armeria's handler
    StreamWindows(ChannelHandlerContext connection) {
        var handler = (Http2ConnectionHandler) connection.handler();
        super(handler.decoder().frameListener());
        this.connection = connection;
        this.armeria = handler;
    }

    void install() {
        armeria.decoder().frameListener(this);
        connection.channel().attr(KEY).set(this);
    }

    /// Returns a function that adds bytes to the request's window, and does nothing for HTTP/1.1.
    /// Any thread may call the function, but this method must run in [ArmeriaService#serve].
    static IntConsumer of(ServiceRequestContext request) {
        Channel channel = request.log().partial().channel();
        StreamWindows windows = channel == null ? null : channel.attr(KEY).get();
        if (windows == null) {
            return _ -> {};
        }
        int stream = windows.lastStream;
        return bytes ->
                UnaryFastPath.execute(windows.connection, () -> windows.widen(stream, bytes));
    }

    private void widen(int id, int bytes) {
        Http2Stream stream = armeria.connection().stream(id);
        if (stream != null && stream.state().remoteSideOpen()) {
            try {
                armeria.decoder().flowController().incrementWindowSize(stream, bytes);
                armeria.flush(connection);
            } catch (Http2Exception failure) {
                armeria.onError(connection, true, failure);
            }
        }
    }

    /// Netty calls this overload for all headers, also for those without a priority.
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean endOfStream)
            throws Http2Exception {
        lastStream = stream;
        listener.onHeadersRead(
                context, stream, headers, dependency, weight, exclusive, padding, endOfStream);
    }
}
