package io.leme.common.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the unary calls of one HTTP/2 connection below its server, which creates streams, queues,
/// tasks and promises for everything that a call can be. These calls are one message that comes in
/// and one write that goes out.
///
/// A call is served here if its request is uncompressed and ends with the stream, in one frame or
/// in those that [RequestJoiner] joins, as nearly all do. All other calls are passed to the server
/// as if they had just arrived.
///
/// Threads: the connection's event loop; [#respond] and [#refuse] on any thread.
public final class UnaryFastPath {
    /// The flag of compression and the length, before each message.
    public static final int PREFIX_BYTES = 5;

    private static final AsciiString POST = HttpMethod.POST.asciiName();
    private static final AsciiString GRPC = AsciiString.of("application/grpc");
    private static final AsciiString ENCODING = AsciiString.of("grpc-encoding");

    /// Larger responses are buffered outside of the heap, where they may wait for a slow client.
    private static final int MAX_HEAP_BYTES = 1 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(UnaryFastPath.class);

    private final Http2ConnectionHandler handler;
    private final FrameCoalescer frames;
    private final Calls calls;
    private final Http2Connection.PropertyKey callKey;

    private final Queue<UnaryResponse> responses = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean batchScheduled = new AtomicBoolean();
    private @Nullable ChannelHandlerContext context;

    /// Whether a batch of responses is being sent.
    private boolean inBatch;

    private boolean firstSent;

    /// Selects the calls that are served here.
    @FunctionalInterface
    public interface Calls {
        /// @return null if the call is not one of them
        @Nullable Call open(UnaryFastPath path, Http2Stream stream, Http2Headers headers);
    }

    /// A call whose headers have arrived.
    public interface Call {
        Http2Stream stream();

        Http2Headers headers();

        /// Starts the call, if it can be served here.
        ///
        /// @param request one whole message with its prefix. It is valid until this returns, and
        ///   its indexes must not be moved.
        boolean start(ByteBuf request);

        /// The stream has ended. Returns false if the response had been sent.
        boolean cancel();

        /// Called when the write of a slice of a large response has ended.
        default void progressed() {}

        /// The response has been written.
        void complete(boolean succeeded);
    }

    public UnaryFastPath(Http2ConnectionHandler handler, FrameCoalescer frames, Calls calls) {
        this.handler = handler;
        this.frames = frames;
        this.calls = calls;
        this.callKey = handler.connection().newKey();
    }

    /// Whether the headers belong to a call that may be served here. If so, they are kept until the
    /// request arrives.
    public boolean tryAccept(ChannelHandlerContext server, int id, Http2Headers headers) {
        if (!POST.contentEquals(headers.method())
                || !GRPC.contentEquals(headers.get(HttpHeaderNames.CONTENT_TYPE))
                || headers.contains(ENCODING)) {
            return false;
        }
        context = server;
        Http2Stream stream = handler.connection().stream(id);
        Call call = calls.open(this, stream, headers);
        if (call != null) {
            stream.setProperty(callKey, call);
        }
        return call != null;
    }

    /// Starts the call that waits for this request, if there is one and the request is complete.
    /// Otherwise reads nothing of it.
    public boolean tryStart(int id, ByteBuf data, boolean endOfStream) {
        Call call = handler.connection().stream(id).getProperty(callKey);
        int length = data.readableBytes() - PREFIX_BYTES;
        return call != null
                && endOfStream
                && length >= 0
                && data.getByte(data.readerIndex()) == 0
                && data.getInt(data.readerIndex() + 1) == length
                && call.start(data);
    }

    /// Whether the stream has a call that was accepted here, and not passed on.
    public boolean isWaiting(int id) {
        return handler.connection().stream(id).getProperty(callKey) != null;
    }

    /// The headers of a waiting call, which is passed to the server.
    public Http2Headers takeHeaders(int id) {
        return handler.connection().stream(id).<Call>removeProperty(callKey).headers();
    }

    /// Cancels the call of a stream that has closed before its response was sent.
    public void closed(Http2Stream stream) {
        Call call = stream.getProperty(callKey);
        if (call != null && call.cancel() && handler.connection().goAwaySent()) {
            // After GOAWAY, the server closes the connection with its last stream, but does not see
            // the end of streams that it does not know.
            execute(() -> handler.closeStream(stream, frames.written()));
        }
    }

    /// Ends a call with its response. Responses that follow each other closely share a flush.
    ///
    /// @param message with its prefix; it is released
    public void respond(Call call, ByteBuf message) {
        send(new UnaryResponse(this, call, message, null));
    }

    /// Ends a call with an error.
    ///
    /// @param headers of a response without a message, with the status
    public void refuse(Call call, Http2Headers headers) {
        send(new UnaryResponse(this, call, Unpooled.EMPTY_BUFFER, headers));
    }

    private void send(UnaryResponse response) {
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

    Http2ConnectionEncoder encoder() {
        return handler.encoder();
    }

    public FrameCoalescer frames() {
        return frames;
    }

    /// A buffer for a response of `bytes`.
    public ByteBuf buffer(int bytes) {
        return bytes <= MAX_HEAP_BYTES
                ? Unpooled.buffer(bytes)
                : context().alloc().directBuffer(bytes);
    }

    public boolean isOnEventLoop() {
        return context().executor().inEventLoop();
    }

    public void execute(Runnable task) {
        execute(context(), task);
    }

    /// Runs `task` on the event loop of a connection. Does nothing if it is closed.
    public static void execute(ChannelHandlerContext connection, Runnable task) {
        try {
            connection.executor().execute(task);
        } catch (RejectedExecutionException closed) {
            // The port is closed, and the call with it.
        }
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }
}
