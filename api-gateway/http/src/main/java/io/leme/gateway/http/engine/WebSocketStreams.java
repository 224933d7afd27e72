package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.websocket.WebSocket;
import com.linecorp.armeria.common.websocket.WebSocketFrame;
import com.linecorp.armeria.common.websocket.WebSocketFrameType;
import com.linecorp.armeria.common.websocket.WebSocketWriter;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.websocket.WebSocketService;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.netty.util.AttributeKey;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/// Watches over WebSocket: the same URL with an upgrade, and one text frame per event. Of the
/// client's frames, pings are answered and a close ends the watch; others are ignored.
final class WebSocketStreams {
    private static final AttributeKey<Reply.Source> SOURCE =
            AttributeKey.valueOf(WebSocketStreams.class, "SOURCE");

    private final Executor workers;
    private final BiConsumer<Reply.Source, Reply.Sink> runner;
    private final WebSocketService service =
            WebSocketService.builder(this::stream).allowedOrigins("*").build();

    WebSocketStreams(Executor workers, BiConsumer<Reply.Source, Reply.Sink> runner) {
        this.workers = workers;
        this.runner = runner;
    }

    static boolean isUpgrade(HttpRequest request) {
        return request.headers().get(HttpHeaderNames.UPGRADE, "").equalsIgnoreCase("websocket");
    }

    WebSocketService service() {
        return service;
    }

    /// Completes the handshake and starts the source.
    HttpResponse open(ServiceRequestContext context, HttpRequest request, Reply.Source source) {
        context.setAttr(SOURCE, source);
        try {
            return service.serve(context, request);
        } catch (Exception e) {
            source.stop();
            return HttpResponse.ofFailure(e);
        }
    }

    private WebSocket stream(ServiceRequestContext context, WebSocket in) {
        Reply.Source source = Objects.requireNonNull(context.attr(SOURCE));
        WebSocketWriter out = WebSocket.streaming();
        in.subscribe(new ClientFrames(source, out));
        workers.execute(() -> {
            runner.accept(source, messages -> write(out, messages));
            out.close();
        });
        return out;
    }

    /// Writes each message as a frame of its own.
    private static boolean write(WebSocketWriter out, List<Message> messages)
            throws InterruptedException {
        for (Message message : messages) {
            if (!out.tryWrite(WebSocketFrame.ofText(message.text().stripTrailing()))) {
                return false;
            }
        }
        return ArmeriaService.awaitWrite(out.whenConsumed());
    }

    /// Handles the client's frames: answers pings, and stops the source when the client closes. The
    /// next frame is requested when all written frames have been sent, so that pongs don't
    /// accumulate for a client that does not read.
    private static final class ClientFrames implements Subscriber<WebSocketFrame> {
        private final Reply.Source source;
        private final WebSocketWriter out;
        private @Nullable Subscription frames;

        ClientFrames(Reply.Source source, WebSocketWriter out) {
            this.source = source;
            this.out = out;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            frames = subscription;
            subscription.request(1);
        }

        @Override
        public void onNext(WebSocketFrame frame) {
            if (frame.type() == WebSocketFrameType.PING) {
                boolean _ = out.tryWrite(WebSocketFrame.ofPong(frame.array()));
            }
            frame.close();
            Subscription more = Objects.requireNonNull(frames);
            var _ = out.whenConsumed().thenRun(() -> more.request(1));
        }

        @Override
        public void onError(Throwable cause) {
            source.stop();
        }

        @Override
        public void onComplete() {
            source.stop();
        }
    }
}
