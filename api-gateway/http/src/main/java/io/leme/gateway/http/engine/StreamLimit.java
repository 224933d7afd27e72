package io.leme.gateway.http.engine;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AttributeKey;

/// Raises a connection's limit of HTTP/2 streams by its open calls for keys, such as watches. A
/// gRPC client has one connection, and at the limit it would hang without an error. The memory of
/// their namespace bounds those calls instead, so only a caller with rights can raise the limit.
///
/// Threads: the event loop of one connection.
final class StreamLimit {
    private static final AttributeKey<StreamLimit> KEY =
            AttributeKey.valueOf(StreamLimit.class, "limit");

    private int open;
    private long raisedBy;

    private StreamLimit() {}

    /// Takes a request out of the limit until it ends. May be called by any thread.
    ///
    /// @param configured the limit of the other requests
    static void exempt(ServiceRequestContext request, int configured) {
        Channel channel = request.log().partial().channel();
        if (channel == null || !request.sessionProtocol().isMultiplex()) {
            return;
        }
        channel.eventLoop()
                .execute(() -> {
                    channel.attr(KEY).setIfAbsent(new StreamLimit());
                    StreamLimit limit = channel.attr(KEY).get();
                    limit.add(channel, configured);
                    var _ =
                            request.log()
                                    .whenComplete()
                                    .thenRunAsync(() -> limit.open--, channel.eventLoop());
                });
    }

    /// Raises it in steps, because each takes a round trip.
    private void add(Channel channel, int configured) {
        ChannelHandlerContext http2 = channel.pipeline().context(Http2ConnectionHandler.class);
        if (++open > raisedBy && http2 != null) {
            raisedBy += Math.ceilDiv(configured, 4);
            var settings = new Http2Settings().maxConcurrentStreams(configured + raisedBy);
            var handler = (Http2ConnectionHandler) http2.handler();
            var _ = handler.encoder().writeSettings(http2, settings, http2.newPromise());
            handler.flush(http2);
        }
    }
}
