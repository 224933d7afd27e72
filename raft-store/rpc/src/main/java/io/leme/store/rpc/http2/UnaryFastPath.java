package io.leme.store.rpc.http2;

import io.grpc.Attributes;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.leme.store.rpc.http2.UnaryMethods.Method;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the unary calls of one HTTP/2 connection without gRPC's transport, which creates streams,
/// queues, tasks and promises for everything that a call can be. These calls are one message that
/// comes in and one write that goes out.
///
/// A call is served here if its request is uncompressed and ends with the stream, in one frame or
/// in those that [RequestJoiner] joins, as nearly all do. All other calls are passed to gRPC as if
/// they had just arrived. Interceptors and services see no difference, except that the client's
/// deadline is not applied: the client applies it itself, and the store has a timeout of its own.
///
/// Threads: the connection's event loop; [#send] on any thread.
public final class UnaryFastPath {
    private static final AsciiString POST = HttpMethod.POST.asciiName();
    private static final AsciiString GRPC = AsciiString.of("application/grpc");
    private static final AsciiString ENCODING = AsciiString.of("grpc-encoding");

    /// Larger responses are buffered outside of the heap, where they may wait for a slow client.
    private static final int MAX_HEAP_BYTES = 1 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(UnaryFastPath.class);

    private final GrpcHttp2ConnectionHandler handler;
    private final FrameCoalescer frames;
    private final UnaryMethods methods;
    private final Attributes attributes;
    private final Http2Connection.PropertyKey callKey;

    private final Queue<UnaryResponse> responses = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean batchScheduled = new AtomicBoolean();
    private @Nullable ChannelHandlerContext context;

    /// Whether a batch of responses is being sent.
    private boolean inBatch;

    private boolean firstSent;

    /// @param attributes the attributes of the connection, for its calls
    public UnaryFastPath(
            GrpcHttp2ConnectionHandler handler,
            FrameCoalescer frames,
            UnaryMethods methods,
            Attributes attributes) {
        this.handler = handler;
        this.frames = frames;
        this.methods = methods;
        this.attributes = attributes;
        this.callKey = handler.connection().newKey();
    }

    /// Whether the headers belong to a call that may be served here. If so, they are kept until the
    /// request arrives.
    public boolean tryAccept(ChannelHandlerContext grpc, int id, Http2Headers headers) {
        Method<?, ?> method = methods.find(headers.path());
        if (method == null
                || !POST.contentEquals(headers.method())
                || !GRPC.contentEquals(headers.get(HttpHeaderNames.CONTENT_TYPE))
                || headers.contains(ENCODING)) {
            return false;
        }
        context = grpc;
        Http2Stream stream = handler.connection().stream(id);
        stream.setProperty(callKey, new UnaryCall<>(this, stream, method, headers));
        return true;
    }

    /// Starts the call that waits for this request, if there is one and the request is complete.
    public boolean tryStart(int id, ByteBuf data, boolean endOfStream) {
        UnaryCall<?, ?> call = handler.connection().stream(id).getProperty(callKey);
        return call != null && endOfStream && call.start(data);
    }

    /// Whether the stream has a call that was accepted here, and neither started nor passed on.
    public boolean isWaiting(int id) {
        return handler.connection().stream(id).getProperty(callKey) != null;
    }

    /// The headers of a waiting call, which is passed to gRPC.
    public Http2Headers takeHeaders(int id) {
        return handler.connection().stream(id).<UnaryCall<?, ?>>removeProperty(callKey).headers();
    }

    /// Cancels the call of a stream that has closed before its response was sent.
    public void closed(Http2Stream stream) {
        UnaryCall<?, ?> call = stream.getProperty(callKey);
        if (call != null && call.cancel() && handler.connection().goAwaySent()) {
            // After GOAWAY, gRPC closes the connection with its last stream, but does not see the
            // end of streams that it does not know.
            execute(() -> handler.closeStream(stream, frames.written()));
        }
    }

    /// Sends a response. Responses that are sent shortly after each other share a flush.
    void send(UnaryResponse response) {
        responses.add(response);
        scheduleBatch();
    }

    private void scheduleBatch() {
        if (batchScheduled.compareAndSet(false, true)) {
            execute(this::sendBatch);
        }
    }

    private void sendBatch() {
        inBatch = true;
        firstSent = false;
        try {
            for (UnaryResponse next = responses.poll(); next != null; next = responses.poll()) {
                next.send(context());
            }
            // Flushes through the handler, whose flow control keeps the data until then.
            handler.flush(context());
        } finally {
            inBatch = false;
            batchScheduled.set(false);
            if (!responses.isEmpty()) {
                scheduleBatch();
            }
        }
    }

    /// True for the first response of a batch, and for one that is sent outside of a batch.
    boolean isFirst() {
        boolean first = !inBatch || !firstSent;
        firstSent = true;
        return first;
    }

    /// Has to be called when the whole response has been written.
    void end(Http2Stream stream) {
        if (handler.connection().goAwaySent()) {
            // The last stream closes the connection, which must not happen before the bytes have
            // been sent.
            handler.closeStream(stream, frames.written());
        } else {
            stream.close();
        }
    }

    /// Resets the stream of a response that could not be sent.
    void reset(Http2Stream stream, Throwable cause) {
        if (stream.state() != Http2Stream.State.CLOSED) {
            LOG.warn("a response could not be sent", cause);
            var _ =
                    handler.resetStream(
                            context(),
                            stream.id(),
                            Http2Error.INTERNAL_ERROR.code(),
                            context().newPromise());
        }
    }

    Attributes attributes() {
        return attributes;
    }

    Http2ConnectionEncoder encoder() {
        return handler.encoder();
    }

    public FrameCoalescer frames() {
        return frames;
    }

    /// A buffer for a response of `bytes`.
    ByteBuf buffer(int bytes) {
        return bytes <= MAX_HEAP_BYTES
                ? Unpooled.buffer(bytes)
                : context().alloc().directBuffer(bytes);
    }

    boolean isOnEventLoop() {
        return context().executor().inEventLoop();
    }

    void execute(Runnable task) {
        MessageStream.execute(context(), task);
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }
}
