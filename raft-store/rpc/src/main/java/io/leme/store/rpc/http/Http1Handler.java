package io.leme.store.rpc.http;

import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.http.Http1Input.ContinueExpected;
import io.leme.store.rpc.http.Http1Input.Request;
import io.leme.store.rpc.limit.ConnectionAccount;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Handles the HTTP/1.1 requests of a connection, one after the other. After a response the
/// connection takes the next request, unless the response has said `Connection: close`. It is
/// closed when no byte has passed for [#IDLE_TIMEOUT], unless a request is being served.
///
/// A client may send the next requests before it has its response; while one is waiting, nothing
/// more is read. Belongs to the connection's event loop.
public final class Http1Handler extends SimpleChannelInboundHandler<Http1Input> {
    /// The time between a refusal and the end of its connection. Closing a socket with unread input
    /// resets the connection, and the client may then lose the refusal.
    private static final Duration LINGER = Duration.ofMillis(500);

    /// A connection is closed when more requests wait for a stream that has no end.
    private static final int MAX_WAITING_FOR_ENDLESS = 16;

    /// Longer than the 90 s for which Go's clients keep an unused connection, so that they close it
    /// first and send no request into a closing one.
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    private final HttpEndpoints endpoints;
    private final InboundMemory memory;
    private final Queue<Http1Input> waiting = new ArrayDeque<>();

    /// Cancels the work for the current request; null if there is none.
    private @Nullable Runnable cancel;

    /// Whether the connection closes after the current response. Later requests are then ignored.
    private boolean closing;

    /// Whether the current response has no end. Reading goes on, to notice when the client leaves.
    private boolean endless;

    /// Whether the member owes the client a response, or the rest of a stream.
    private boolean working;

    private Http1Handler(HttpEndpoints endpoints, InboundMemory memory) {
        this.endpoints = endpoints;
        this.memory = memory;
    }

    /// The handlers of a connection, beginning with the one next to the socket.
    public static List<ChannelHandler> pipeline(
            HttpEndpoints endpoints, InboundMemory memory, ConnectionAccount account) {
        return List.of(
                new IdleStateHandler(true, 0, 0, IDLE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                // The codecs of a WebSocket take these places, and its decoder writes a frame on an
                // error.
                new HttpResponseEncoder(),
                new Http1RequestDecoder(account),
                new Http1RequestReader(memory, account),
                new Http1Handler(endpoints, memory));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Http1Input input) {
        if (closing) {
            discard(input);
        } else {
            waiting.add(input);
            proceed(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof IdleStateEvent)) {
            context.fireUserEventTriggered(event);
        } else if (!working) {
            var _ = context.close();
        }
    }

    /// Starts what is next in turn, and decides whether to read on.
    private void proceed(ChannelHandlerContext context) {
        while (cancel == null && !waiting.isEmpty()) {
            switch (waiting.remove()) {
                case ContinueExpected _ -> sendContinue(context);
                case Request request -> handle(context, request);
            }
        }
        if (closing) {
            discardWaiting();
        }
        if (endless && waiting.size() > MAX_WAITING_FOR_ENDLESS) {
            var _ = context.close();
        }
        context.channel().config().setAutoRead(endless || waiting.isEmpty());
    }

    private static void sendContinue(ChannelHandlerContext context) {
        var _ =
                context.writeAndFlush(
                        new DefaultFullHttpResponse(
                                HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    private void handle(ChannelHandlerContext context, Request request) {
        closing = !request.keepAlive();
        working = true;
        CompletableFuture<HttpReply> pending =
                request.refusal()
                        .map(CompletableFuture::<HttpReply>completedFuture)
                        .orElseGet(() -> endpoints.handle(received(context, request)));
        cancel = () -> pending.cancel(true);
        EncodedReply.deliver(
                pending, context, (reply, body) -> respond(context, request, reply, body));
    }

    private static ReceivedRequest received(ChannelHandlerContext context, Request request) {
        HttpRequest head = request.head();
        return ReceivedRequest.of(
                context.pipeline(),
                head.method().name(),
                head.uri(),
                head.headers(),
                request.body());
    }

    private void respond(
            ChannelHandlerContext context, Request request, HttpReply reply, ByteBuf body) {
        request.memory().close();
        if (!context.channel().isActive()) {
            return;
        }
        working = reply instanceof HttpReply.Stream;
        switch (reply) {
            case TextReply text -> response(context, request).send(text, body);
            case HttpReply.Stream stream -> {
                closing = closing || !Http1Response.hasChunks(request.head());
                endless = stream.isEndless();
                cancel = stream.start(response(context, request));
                proceed(context);
            }
            case WebSocketUpgrade upgrade -> {
                context.pipeline().remove(IdleStateHandler.class);
                context.pipeline().remove(Http1RequestReader.class);
                context.pipeline().remove(this);
                upgrade.start(context.channel(), request.head(), memory);
            }
        }
    }

    private Http1Response response(ChannelHandlerContext context, Request request) {
        HttpRequest head = request.head();
        boolean refused = request.refusal().isPresent();
        return new Http1Response(
                context,
                head,
                endpoints.corsHeaders(head.headers().get(HttpHeaderNames.ORIGIN)),
                !closing,
                written -> finished(context, written.isSuccess(), refused));
    }

    private void finished(ChannelHandlerContext context, boolean written, boolean refused) {
        working = false;
        if (written && !closing) {
            cancel = null;
            endless = false;
            proceed(context);
        } else if (written && refused) {
            closeAfterLinger(context.channel());
        } else {
            var _ = context.close();
        }
    }

    static void closeAfterLinger(Channel connection) {
        Runnable close =
                () -> {
                    var _ = connection.close();
                };
        var _ = connection.eventLoop().schedule(close, LINGER.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void discardWaiting() {
        waiting.forEach(Http1Handler::discard);
        waiting.clear();
    }

    private static void discard(Http1Input input) {
        if (input instanceof Request request) {
            request.memory().close();
        }
    }

    /// Also called when the connection has closed.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        discardWaiting();
        if (cancel != null) {
            cancel.run();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
