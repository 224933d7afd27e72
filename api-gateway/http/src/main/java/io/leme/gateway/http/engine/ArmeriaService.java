package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.ExchangeType;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.stream.StreamMessage;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.RoutingContext;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.websocket.WebSocketService;
import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ReplyEnd;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.StatusReply;
import io.leme.gateway.http.engine.WatchWriteBatcher.WatchWriteScheduler;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.RequestPool;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts between Armeria's requests and responses and the gateway's exchanges and replies.
///
/// Threads: Armeria calls on its event loops, and each exchange is handed to a virtual thread at
/// once. The thread that stops the server drains them.
final class ArmeriaService implements HttpService {
    private static final Logger LOG = LoggerFactory.getLogger(ArmeriaService.class);

    /// A response up to this size goes into the socket's buffer, and is not waited for.
    static final int SMALL_RESPONSE_BYTES = 16 * 1024;

    private static final CompletableFuture<?> SENT = CompletableFuture.completedFuture(null);

    /// Served until the port closes.
    private static final List<String> PROBES = List.of("/readyz", "/livez", "/healthz", "/metrics");

    private final Handler handler;
    private final Executor workers;
    private final RequestPool memory;
    private final WebSocketStreams webSockets;
    private final ConnectionUpgrades upgrades = new ConnectionUpgrades();
    private final RequestDrain drain = new RequestDrain();
    private final Map<EventLoop, WatchWriteScheduler> writeSchedulers = new ConcurrentHashMap<>();
    private final ServingSettings settings;
    private final KeyServing keys;

    ArmeriaService(
            Handler handler,
            Executor workers,
            RequestPool memory,
            ServingSettings settings,
            KeyServing keys) {
        this.keys = keys;
        this.settings = settings;
        this.memory = memory;
        this.handler = handler;
        this.workers = workers;
        this.webSockets = new WebSocketStreams(workers, this::runUntilStopped);
    }

    @Override
    public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
        Channel channel = context.log().partial().channel();
        if (channel != null && !keys.isServed()) {
            PrefaceDelay.end(channel);
        }
        if (context.sessionProtocol().isMultiplex() && !admitHttp2(context)) {
            return HttpResponse.of(HttpStatus.HTTP_VERSION_NOT_SUPPORTED);
        }
        var call = ArmeriaCall.of(context, request, memory, keys.nanoTime());
        boolean awaited = drain.enter() || isProbe(context.path());
        if (!awaited) {
            drain.leave();
            var _ = context.initiateConnectionShutdown();
            if (!keys.includes().test(call.request())) {
                return shuttingDown();
            }
        }
        Runnable start = () -> workers.execute(() -> answerOrFail(call, awaited));
        boolean grpc = isGrpc(request.headers());
        if (grpc) {
            call.body().readAhead();
            // Go's client counts a refused stream as closed, and would open one too many.
            context.setRequestAutoAbortDelayMillis(0);
            if (GrpcProtocol.isStreaming(context.path())) {
                // The limit holds for each message, not for all that a stream sends in its life.
                context.setMaxRequestLength(0);
            }
        }
        if (grpc || call.body().prefetch()) {
            // The rest of this read usually contains the body. With the body at hand, the worker
            // does not wait for this event loop.
            context.eventLoop().withoutContext().execute(start);
        } else {
            start.run();
        }
        return HttpResponse.of(call.response());
    }

    /// Whether HTTP/2 is served: Armeria detects it by its first bytes, also if the handshake has
    /// not offered it. Ends the connection if not, or by the chance of GOAWAY.
    private boolean admitHttp2(ServiceRequestContext context) {
        ConnectionSettings connections = settings.connections();
        boolean served = connections.tls().http2();
        double chance = connections.goawayChance();
        if (!served || (chance > 0 && ThreadLocalRandom.current().nextDouble() < chance)) {
            // Sends GOAWAY. The requests and watches on the connection go on.
            var _ = context.initiateConnectionShutdown();
        }
        return served;
    }

    static boolean isGrpc(RequestHeaders headers) {
        return GrpcProtocol.isContentType(headers.get(HttpHeaderNames.CONTENT_TYPE, ""));
    }

    private static boolean isProbe(String path) {
        return PROBES.stream().anyMatch(path::startsWith);
    }

    /// Lets Armeria aggregate the response to a write or to a read of one key, because headers and
    /// body then go out in one write. Ranges are streamed, so that they can report progress.
    @Override
    public ExchangeType exchangeType(RoutingContext context) {
        boolean streams =
                isGrpc(context.headers())
                        ? GrpcProtocol.isStreaming(context.path())
                        : GrpcProtocol.isJsonStreaming(context.path());
        if (streams || GrpcProtocol.isRange(context.path())) {
            return ExchangeType.BIDI_STREAMING;
        }
        return switch (context.method()) {
            case POST, PUT, PATCH -> ExchangeType.REQUEST_STREAMING;
            case GET, DELETE ->
                    context.query() == null && KeyTargets.namesOne(context.path())
                            ? ExchangeType.REQUEST_STREAMING
                            : ExchangeType.BIDI_STREAMING;
            default -> ExchangeType.BIDI_STREAMING;
        };
    }

    /// Armeria asks for this service before it upgrades a connection to WebSocket.
    @Override
    public <T> @Nullable T as(Class<T> type) {
        return type == WebSocketService.class
                ? type.cast(webSockets.service())
                : HttpService.super.as(type);
    }

    /// Adds the control of streams and the path for calls without a thread to a connection that
    /// speaks HTTP/2. Only this service refuses that protocol, and ends connections by chance.
    void extendHttp2(ChannelHandlerContext http2) {
        var streams = new StreamControl(http2);
        streams.install();
        if (settings.connections().tls().http2() && settings.connections().goawayChance() == 0) {
            int maxStreams = settings.connections().maxStreams();
            var port =
                    new LoopCallRouter.Port(
                            keys.calls()::get, drain, memory, maxStreams, keys.nanoTime());
            new LoopCallRouter(http2, streams, port).install();
        }
    }

    /// Refuses new requests except for keys, ends all streams, and waits for the other requests.
    void drain() {
        drain.drain(settings.shutdown());
        upgrades.stop();
    }

    /// Response to requests that arrive while connections are being closed: clients should retry.
    private HttpResponse shuttingDown() {
        var status = ApiErrors.serviceUnavailable("the server is shutting down").status();
        Reply.Full reply =
                settings.shutdown().sendRetryAfter()
                        ? Reply.text(
                                        429,
                                        "The apiserver is shutting down, please try again later.\n")
                                .with("retry-after", "5")
                        : StatusReply.json(status).with("retry-after", "1");
        return HttpResponse.of(headers(reply), HttpData.wrap(reply.body()));
    }

    /// The drain waits for a request until its reply is sent, or turns out to be a stream.
    private void answerOrFail(ArmeriaCall call, boolean counted) {
        boolean awaited = counted;
        CompletableFuture<?> sent = SENT;
        try {
            Request request = call.request();
            Reply reply =
                    RequestMemory.with(call.memory(), () -> handler.handle(new Exchange(request)));
            call.body().release();
            // The drain ends a wait, and then has to let its reply out.
            boolean waits =
                    reply instanceof Reply.Stream stream
                            && stream.source().pendingReply().isPresent();
            if (awaited && !waits && ReplyEnd.isPending(reply)) {
                awaited = false;
                drain.leave();
            }
            if (reply instanceof Reply.Stream
                    && keys.includes().test(request)
                    && !request.path().startsWith(GrpcProtocol.HEALTH)) {
                StreamLimit.exempt(call.context(), settings.connections().maxStreams());
            }
            sent = answer(call, reply);
        } catch (Throwable e) {
            call.response().completeExceptionally(e);
            throw e;
        } finally {
            releaseWhen(sent, call.memory(), awaited);
        }
    }

    /// No thread waits for a response, which would have to be woken once more.
    private void releaseWhen(CompletableFuture<?> sent, Reservation reservation, boolean awaited) {
        var _ =
                sent.whenComplete((_, _) -> {
                    reservation.close();
                    if (awaited) {
                        drain.leave();
                    }
                });
    }

    /// @return completes when the reply needs no memory any more
    private CompletableFuture<?> answer(ArmeriaCall call, Reply reply) {
        boolean head = call.http().method() == HttpMethod.HEAD;
        return switch (reply) {
            case Reply.Full _, Reply.Chunked _ when head -> {
                var headers = headers(reply).toBuilder();
                if (reply instanceof Reply.Full full) {
                    headers.contentLength(full.body().length);
                } else {
                    headers.contentLengthUnknown();
                }
                call.response().complete(HttpResponse.of(headers.build()));
                yield SENT;
            }
            case Reply.Full full -> {
                call.response().complete(response(full, call));
                yield full.body().length > SMALL_RESPONSE_BYTES
                        ? call.whenSent(full.bytesWhileSent())
                        : SENT;
            }
            case Reply.Chunked chunked -> {
                send(reply, chunked.source(), call);
                yield call.whenSent(Reply.Chunked.BYTES_WHILE_SENT);
            }
            case Reply.Stream stream -> {
                answerStream(call, stream);
                yield SENT;
            }
            case Reply.Upgrade upgrade -> {
                call.memory().settle(0);
                upgrades.run(call, upgrade)
                        .ifPresent(refusal -> {
                            var _ = answer(call, StatusReply.json(refusal.status()));
                        });
                yield SENT;
            }
        };
    }

    /// The memory of an open watch is accounted for by its cache.
    private void answerStream(ArmeriaCall call, Reply.Stream stream) {
        call.memory().settle(0);
        Optional<Supplier<Reply.Full>> pending = stream.source().pendingReply();
        if (pending.isPresent()) {
            answerPending(call, stream, pending.get());
            return;
        }
        if (WebSocketStreams.isUpgrade(call.http())) {
            call.response().complete(webSockets.open(call.context(), call.http(), stream.source()));
            return;
        }
        stream.source()
                .nonBlocking()
                .ifPresentOrElse(
                        nonBlocking -> sendBatched(stream, nonBlocking, call),
                        () -> send(stream, stream.source(), call));
    }

    private void answerPending(
            ArmeriaCall call, Reply.Stream stream, Supplier<Reply.Full> pending) {
        Reply.Source source = stream.source();
        call.whenEnded(source::stop);
        drain.opened(source);
        try {
            Reply.Full reply = pending.get();
            for (HttpField field : stream.fields()) {
                reply = reply.with(field.name(), field.value());
            }
            call.response().complete(response(reply, call));
        } finally {
            drain.closed(source);
            source.stop();
        }
    }

    private void send(Reply reply, Reply.Source source, ArmeriaCall call) {
        HttpResponseWriter writer = HttpResponse.streaming();
        writer.write(headers(reply));
        call.response().complete(writer);
        var _ = writer.whenComplete().whenComplete((_, _) -> source.stop());
        boolean chunked = reply instanceof Reply.Chunked;
        var sink =
                new ResponseBodySink(
                        writer, chunked ? Optional.of(call.memory()) : Optional.empty());
        if (chunked ? run(source, sink) : runUntilStopped(source, sink)) {
            finish(source, writer);
        } else {
            writer.close(new IOException("the body could not be written to its end"));
        }
    }

    private static void finish(Reply.Source source, HttpResponseWriter writer) {
        if (!source.trailers().isEmpty()) {
            boolean _ = writer.tryWrite(trailers(source.trailers()));
        }
        writer.close();
    }

    private void sendBatched(
            Reply.Stream reply, Reply.NonBlockingSource nonBlocking, ArmeriaCall call) {
        EventLoop loop = call.context().eventLoop().withoutContext();
        Reply.Source source = reply.source();
        HttpResponseWriter writer = HttpResponse.streaming();
        writer.write(headers(reply));
        call.response().complete(writer);
        drain.opened(source);
        var _ =
                writer.whenComplete()
                        .whenComplete((_, _) -> {
                            source.stop();
                            drain.closed(source);
                        });
        writeSchedulers
                .computeIfAbsent(loop, WatchWriteScheduler::new)
                .open(nonBlocking, writer, () -> finish(source, writer));
    }

    /// Writes a stream until it ends or the server stops.
    private boolean runUntilStopped(Reply.Source source, Reply.Sink sink) {
        drain.opened(source);
        try {
            return run(source, sink);
        } finally {
            drain.closed(source);
        }
    }

    /// @return false if the source failed
    private static boolean run(Reply.Source source, Reply.Sink sink) {
        try {
            source.writeTo(sink);
            return true;
        } catch (InterruptedException e) {
            LOG.debug("The shutdown interrupted a stream", e);
            return true;
        } catch (RuntimeException e) {
            LOG.error("A stream failed", e);
            return false;
        } finally {
            source.stop();
        }
    }

    /// Waits until Armeria has consumed a write; false if the client has disconnected.
    static boolean awaitWrite(CompletableFuture<?> consumed) throws InterruptedException {
        try {
            consumed.get();
            return true;
        } catch (ExecutionException e) {
            LOG.trace("The client disconnected from its stream", e);
            return false;
        }
    }

    private static ResponseHeaders headers(Reply reply) {
        var headers = ResponseHeaders.builder(reply.code());
        for (HttpField field : reply.fields()) {
            if (!GrpcProtocol.isTrailer(field)) {
                headers.add(field.name(), field.value());
            }
        }
        return headers.build();
    }

    private static HttpHeaders trailers(List<HttpField> fields) {
        var trailers = HttpHeaders.builder();
        for (HttpField field : fields) {
            if (GrpcProtocol.isTrailer(field)) {
                trailers.add(field.name(), field.value());
            }
        }
        return trailers.build();
    }

    /// Sends a large body in slices, so that a slow client does not count as stalled. Aggregated
    /// responses (see [#exchangeType]) are sent whole, and report no progress.
    private static HttpResponse response(Reply.Full reply, ArmeriaCall call) {
        List<Message> body = List.of(Message.of(reply.body()));
        HttpHeaders trailers = trailers(reply.fields());
        if (!MessageBuffers.isLarge(body) || !call.context().exchangeType().isResponseStreaming()) {
            return HttpResponse.of(headers(reply), HttpData.wrap(reply.body()), trailers);
        }
        var headers = headers(reply).toBuilder();
        if (trailers.isEmpty()) {
            headers.contentLength(reply.body().length);
        }
        var slices = StreamMessage.of(MessageBuffers.slices(body).toArray(HttpData[]::new));
        return HttpResponse.of(
                headers.build(), slices.peek(_ -> call.memory().clientProgressed()), trailers);
    }

    /// Joins messages and writes them into a response body.
    ///
    /// At most two writes are in progress: a write waits until Armeria has consumed the one before
    /// it. So a slow client slows down its source, and a fast one never does.
    ///
    /// Threads: the one that writes the source.
    static final class ResponseBodySink implements Reply.Sink {
        private final HttpResponseWriter writer;
        private final Optional<Reservation> held;
        private CompletableFuture<Void> consumed = CompletableFuture.completedFuture(null);

        /// @param held memory that others may need while the client does not read
        ResponseBodySink(HttpResponseWriter writer, Optional<Reservation> held) {
            this.held = held;
            this.writer = writer;
        }

        @Override
        public boolean write(List<Message> messages) throws InterruptedException {
            if (!MessageBuffers.isLarge(messages)) {
                return awaitConsumed() && write(HttpData.wrap(MessageBuffers.join(messages)));
            }
            for (HttpData slice : MessageBuffers.slices(messages)) {
                if (!awaitConsumed() || !write(slice)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean writeChunk(byte[] chunk) throws InterruptedException {
            return awaitConsumed() && write(HttpData.wrap(chunk));
        }

        /// Armeria releases the buffer even if it refuses the write.
        private boolean write(HttpData data) {
            boolean accepted = writer.tryWrite(data);
            consumed = writer.whenConsumed();
            return accepted;
        }

        private boolean awaitConsumed() throws InterruptedException {
            held.ifPresent(Reservation::awaitClient);
            try {
                return awaitWrite(consumed);
            } finally {
                held.ifPresent(Reservation::clientResponded);
            }
        }
    }
}
