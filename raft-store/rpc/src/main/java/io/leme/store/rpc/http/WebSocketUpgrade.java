package io.leme.store.rpc.http;

import io.grpc.MethodDescriptor;
import io.leme.store.rpc.call.InboundMemory;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import java.util.Optional;

/// Changes an HTTP/1.1 connection to a WebSocket that carries one call of the JSON gateway. As in
/// etcd, the path alone names the RPC: a `method` parameter has no effect.
record WebSocketUpgrade(GatewayCall<?, ?> call) implements HttpReply {
    /// Browsers can set no headers, and send the token as the subprotocol after this one.
    private static final String BEARER = "Bearer";

    private static final String TOKEN_COOKIE = "token";

    static boolean isRequested(ReceivedRequest request) {
        HttpHeaders headers = request.headers();
        return headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
                && headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
    }

    /// The upgrade, or the reason why the request is no valid handshake.
    static HttpReply reply(
            ReceivedRequest request, io.grpc.Channel services, MethodDescriptor<?, ?> method) {
        if (!request.method().equals("GET")) {
            return TextReply.of(HttpResponseStatus.METHOD_NOT_ALLOWED);
        }
        if (!request.headers().containsValue(HttpHeaderNames.SEC_WEBSOCKET_VERSION, "13", false)
                || request.header(HttpHeaderNames.SEC_WEBSOCKET_KEY).isEmpty()) {
            return TextReply.text(
                    HttpResponseStatus.BAD_REQUEST,
                    "a WebSocket handshake needs Sec-WebSocket-Version: 13 and"
                            + " Sec-WebSocket-Key\n");
        }
        return new WebSocketUpgrade(new GatewayCall<>(services, method, token(request)));
    }

    /// The cookie comes before the subprotocol, as in etcd.
    private static Optional<String> token(ReceivedRequest request) {
        return request.headers().getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(cookie -> cookie.name().equals(TOKEN_COOKIE))
                .map(Cookie::value)
                .findFirst()
                .or(() ->
                        request.header(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL)
                                .map(protocols -> protocols.split(BEARER + ",", 2))
                                .filter(parts -> parts.length == 2)
                                .map(parts -> parts[1].strip()))
                .or(() -> request.header(HttpHeaderNames.AUTHORIZATION));
    }

    /// Sends the handshake, which replaces the HTTP codec of the connection, and starts the call.
    void start(Channel connection, HttpRequest head, InboundMemory memory) {
        var frames =
                WebSocketDecoderConfig.newBuilder()
                        .maxFramePayloadLength(memory.maxJsonBytes())
                        .build();
        FrameDecoder decoder = new FrameDecoder(frames);
        FullHttpRequest request =
                new DefaultFullHttpRequest(head.protocolVersion(), head.method(), head.uri());
        request.headers().set(head.headers());
        var handshaker =
                new WebSocketServerHandshaker13(head.uri(), BEARER, frames) {
                    @Override
                    protected WebSocketFrameDecoder newWebsocketDecoder() {
                        return decoder;
                    }
                };
        var _ = handshaker.handshake(connection, request);
        connection.pipeline().addLast(new WebSocketCall<>(connection, call, decoder, memory));
    }

    /// Netty's decoder, which also tells how much memory it holds for an incomplete frame.
    static final class FrameDecoder extends WebSocket13FrameDecoder {
        private FrameDecoder(WebSocketDecoderConfig frames) {
            super(frames);
        }

        int bufferedBytes() {
            return actualReadableBytes() == 0 ? 0 : internalBuffer().capacity();
        }
    }
}
