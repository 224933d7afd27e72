package io.leme.gateway.http.engine;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.leme.common.http2.UnaryFastPath;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import java.util.concurrent.TimeUnit;

/// Widens the window of an HTTP/2 stream, and resets a stream whose response is still queued,
/// because Armeria can do neither. Armeria does not expose a request's stream ID, so this listener
/// records the ID of the last headers that it has forwarded.
///
/// Threads: the event loop of one connection. Any thread may use a [Handle].
final class StreamControl extends Http2FrameListenerDecorator {
    /// How long the reset of a stalled stream may take, before its connection is closed.
    static final long RESET_MILLIS = 200;

    private static final AttributeKey<StreamControl> KEY =
            AttributeKey.valueOf(StreamControl.class, "control");

    private final ChannelHandlerContext connection;
    private final Http2ConnectionHandler armeria;
    private int lastStream;

    /// @param connection the context of Armeria's handler
    StreamControl(ChannelHandlerContext connection) {
        var handler = (Http2ConnectionHandler) connection.handler();
        super(handler.decoder().frameListener());
        this.connection = connection;
        this.armeria = handler;
    }

    void install() {
        armeria.decoder().frameListener(this);
        connection.channel().attr(KEY).set(this);
    }

    /// The connection of one request, and its stream if that is HTTP/2.
    interface Handle {
        /// Adds bytes to the request's window, once memory is reserved for them. A body would
        /// otherwise take a round trip for every [ArmeriaServer#WINDOW_BYTES].
        void widen(int bytes);

        /// Ends the response of a stalled client.
        void cutOff();
    }

    /// Must run in [ArmeriaService#serve]. Without HTTP/2, there is no window to widen, and a
    /// cut-off closes the connection.
    static Handle of(ServiceRequestContext request) {
        Channel channel = request.log().partial().channel();
        StreamControl control = channel == null ? null : channel.attr(KEY).get();
        if (control != null) {
            return control.handle(control.lastStream);
        }
        return new Handle() {
            @Override
            public void widen(int bytes) {}

            @Override
            public void cutOff() {
                Runnable close =
                        () -> {
                            if (channel != null && !request.log().isComplete()) {
                                closeBelowTls(channel);
                            }
                        };
                request.eventLoop().withoutContext().execute(close);
            }
        };
    }

    Handle handle(int stream) {
        return new Handle() {
            @Override
            public void widen(int bytes) {
                UnaryFastPath.execute(connection, () -> widenWindow(stream, bytes));
            }

            @Override
            public void cutOff() {
                UnaryFastPath.execute(connection, () -> reset(stream));
            }
        };
    }

    /// Resets the stream. Closes the connection if the reset can't be sent, because the client does
    /// not read its socket. Armeria also sends GOAWAY when a queued write fails; the other streams
    /// go on.
    private void reset(int id) {
        if (armeria.connection().stream(id) == null) {
            return;
        }
        ChannelFuture reset =
                armeria.resetStream(
                        connection,
                        id,
                        Http2Error.ENHANCE_YOUR_CALM.code(),
                        connection.newPromise());
        connection.flush();
        Runnable closeUnlessReset =
                () -> {
                    if (!reset.isSuccess()) {
                        closeBelowTls(connection.channel());
                    }
                };
        var _ =
                connection
                        .executor()
                        .schedule(closeUnlessReset, RESET_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Skips TLS's `close_notify`, because it would queue behind the unread data.
    private static void closeBelowTls(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    private void widenWindow(int id, int bytes) {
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
