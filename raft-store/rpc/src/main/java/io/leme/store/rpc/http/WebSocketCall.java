package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.grpc.ClientCall;
import io.grpc.Status;
import io.leme.common.etcdjson.EtcdJson;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.Statuses;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One call of the JSON gateway over a WebSocket. As in etcd, the messages of the client together
/// are a sequence of JSON requests, and each response is one text message.
///
/// A request goes to the service when that asks for one, and while requests wait, nothing more is
/// read. What has arrived and not gone to the service is reserved in the memory for requests.
/// Belongs to the connection's event loop.
final class WebSocketCall<ReqT, RespT> extends SimpleChannelInboundHandler<WebSocketFrame> {
    private final Channel connection;
    private final GatewayCall<ReqT, RespT> target;
    private final WebSocketUpgrade.FrameDecoder decoder;
    private final InboundMemory memory;
    private final WebSocketWriter writer;

    /// Null when no further request is taken.
    private @Nullable JsonObjectSplitter requests;

    /// The call of a method that takes many requests.
    private @Nullable ClientCall<ReqT, RespT> stream;

    /// Cancels the call, and releases the memory of its request if it takes only one.
    private Runnable cancel = () -> {};

    private InboundMemory.@Nullable Upload upload;
    private int reservedBytes;
    private boolean failed;

    WebSocketCall(
            Channel connection,
            GatewayCall<ReqT, RespT> target,
            WebSocketUpgrade.FrameDecoder decoder,
            InboundMemory memory) {
        this.connection = connection;
        this.target = target;
        this.decoder = decoder;
        this.memory = memory;
        this.requests = new JsonObjectSplitter(memory.maxJsonBytes());
        this.writer = new WebSocketWriter(connection);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        connection.config().setAutoRead(true);
        if (target.method().getType().clientSendsOneMessage()) {
            return;
        }
        ClientCall<ReqT, RespT> call = target.newCall();
        stream = call;
        cancel = () -> call.cancel("the client has disconnected", null);
        call.start(
                new JsonLineWriter<>(call, writer) {
                    @Override
                    public void onReady() {
                        connection.eventLoop().execute(() -> proceed());
                    }
                },
                target.metadata());
        call.request(1);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        switch (frame) {
            case PingWebSocketFrame ping -> writer.pong(ping);
            case PongWebSocketFrame _ -> {}
            case CloseWebSocketFrame _ -> {
                writer.close(WebSocketCloseStatus.NORMAL_CLOSURE);
                var _ = context.close();
            }
            default -> {
                if (requests != null) {
                    requests.append(frame.content());
                }
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        proceed();
    }

    private void proceed() {
        if (failed || !connection.isActive() || !reserve()) {
            return;
        }
        try {
            sendRequests();
        } catch (IOException wrong) {
            fail(
                    Status.INVALID_ARGUMENT.withDescription(wrong.getMessage()),
                    WebSocketCloseStatus.INVALID_PAYLOAD_DATA);
            return;
        }
        if (reserve()) {
            boolean waiting = requests != null && requests.hasUnscannedBytes();
            connection.config().setAutoRead(!waiting);
        }
    }

    private void sendRequests() throws IOException {
        while (requests != null && (stream == null || stream.isReady())) {
            Optional<ByteString> text = requests.next();
            if (text.isEmpty()) {
                return;
            }
            ReqT request = target.parse(text.get()).getFirst();
            if (stream != null) {
                stream.sendMessage(request);
            } else {
                sendOnlyRequest(request);
            }
        }
    }

    /// Its memory stays reserved until the connection ends, which it does after the response.
    private void sendOnlyRequest(ReqT request) {
        InboundMemory.Upload held = Objects.requireNonNull(upload);
        held.complete();
        upload = null;
        reservedBytes = 0;
        requests = null;
        Runnable cancelCall =
                target.isUnary()
                        ? sendUnary(request)
                        : new JsonStreamReply<>(target, List.of(request)).start(writer);
        cancel =
                () -> {
                    held.close();
                    cancelCall.run();
                };
    }

    private Runnable sendUnary(ReqT request) {
        CompletableFuture<HttpReply> pending = target.unary(request);
        var _ =
                pending.thenAccept(reply -> {
                    if (reply instanceof TextReply text) {
                        writer.write(text.body(), () -> {});
                    }
                    writer.end();
                });
        return () -> pending.cancel(true);
    }

    /// Adjusts the reservation to what is buffered. Fails the call if there is no memory for that.
    private boolean reserve() {
        int bytes = decoder.bufferedBytes() + (requests == null ? 0 : requests.bufferedBytes());
        if (bytes < reservedBytes) {
            release();
        }
        if (bytes == reservedBytes) {
            return true;
        }
        if (upload == null) {
            upload = memory.begin(connection.eventLoop(), this::failWithoutMemory);
        }
        if (!upload.tryGrow(bytes - reservedBytes)) {
            failWithoutMemory();
            return false;
        }
        reservedBytes = bytes;
        return true;
    }

    private void release() {
        if (upload != null) {
            upload.close();
        }
        upload = null;
        reservedBytes = 0;
    }

    private void failWithoutMemory() {
        fail(Statuses.of(StoreError.TOO_MANY_REQUESTS), WebSocketCloseStatus.TRY_AGAIN_LATER);
    }

    /// Without the decoder, all further input is dropped.
    private void fail(Status status, WebSocketCloseStatus reason) {
        failed = true;
        requests = null;
        writer.fail(
                target.isUnary()
                        ? JsonResponses.error(status).body()
                        : EtcdJson.streamError(status),
                reason);
        release();
        cancel.run();
        connection.pipeline().remove(decoder);
        connection.config().setAutoRead(true);
    }

    /// Called when the connection has closed.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        release();
        cancel.run();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
