package io.leme.store.rpc.http2;

import io.grpc.Attributes;
import io.grpc.Drainable;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.CallHeaders;
import io.leme.common.http2.UnaryFastPath;
import io.leme.store.rpc.call.RequestBuffer;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.http2.UnaryMethods.Method;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One call of [UnaryFastPath], as interceptors and services see it. They see no difference to
/// gRPC's own, except that the client's deadline is not applied: the client applies it itself, and
/// the store has a timeout of its own.
///
/// Threads: events arrive on the connection's event loop; any thread may respond, one at a time.
final class UnaryCall<ReqT, RespT> extends ServerCall<ReqT, RespT> implements UnaryFastPath.Call {
    private static final Logger LOG = LoggerFactory.getLogger(UnaryCall.class);

    private final UnaryFastPath streams;
    private final Http2Stream stream;
    private final Method<ReqT, RespT> method;
    private final Http2Headers headers;
    private final Attributes attributes;
    private @Nullable Listener<ReqT> listener;
    private @Nullable RequestBuffer received;
    private @Nullable ReqT request;
    private volatile boolean messageRequested;
    private boolean delivered;
    private boolean ended;
    private volatile boolean cancelled;

    /// The response, with gRPC's prefix.
    private @Nullable ByteBuf message;

    private boolean closed;

    UnaryCall(
            UnaryFastPath streams,
            Http2Stream stream,
            Method<ReqT, RespT> method,
            Http2Headers headers,
            Attributes attributes) {
        this.attributes = attributes;
        this.streams = streams;
        this.stream = stream;
        this.method = method;
        this.headers = headers;
    }

    @Override
    public Http2Stream stream() {
        return stream;
    }

    @Override
    public Http2Headers headers() {
        return headers;
    }

    @Override
    public boolean start(ByteBuf data) {
        int length = data.readableBytes() - MessageStream.PREFIX_BYTES;
        received =
                new RequestBuffer(
                        data.slice(data.readerIndex() + MessageStream.PREFIX_BYTES, length));
        @Nullable ReqT parsed = method.descriptor().parseRequest(received);
        if (!method.isSupported(parsed)) {
            return false;
        }
        method.messages().inboundMessageRead(0, length, length);
        request = parsed;
        startHandler();
        return true;
    }

    private void startHandler() {
        guarded(() -> {
            listener = method.handler().startCall(this, CallHeaders.metadata(headers));
            deliver();
        });
    }

    /// gRPC guarantees that a call gets no message before it requests one. So a call that is
    /// delayed, and cancelled in the meantime, has no effect.
    private void deliver() {
        Listener<ReqT> service = listener;
        if (service == null || !messageRequested || delivered || ended) {
            return;
        }
        delivered = true;
        service.onMessage(request);
        service.onHalfClose();
    }

    // An exception of a service must not close the connection.
    @SuppressWarnings("IllegalCatch")
    private void guarded(Runnable event) {
        try {
            event.run();
        } catch (RuntimeException | Error broken) {
            LOG.error("a call failed with an unexpected exception", broken);
            if (close()) {
                respond(Status.UNKNOWN.withDescription(Responder.INTERNAL_ERROR), new Metadata());
            }
        }
    }

    @Override
    public boolean cancel() {
        if (ended) {
            return false;
        }
        ended = true;
        cancelled = true;
        if (listener != null) {
            guarded(listener::onCancel);
        }
        return true;
    }

    @Override
    public void complete(boolean succeeded) {
        ended = true;
        if (listener != null) {
            guarded(listener::onComplete);
        }
        if (succeeded && received != null) {
            received.recycle();
        }
    }

    @Override
    public void request(int messages) {
        messageRequested = true;
        if (!streams.isOnEventLoop()) {
            streams.execute(() -> guarded(this::deliver));
        }
    }

    /// Headers are sent together with the response.
    @Override
    public void sendHeaders(Metadata ignored) {}

    /// If the message cannot be encoded or buffered, the call has no response, which [#close]
    /// reports to the client.
    @Override
    @SuppressWarnings("IllegalCatch")
    public void sendMessage(RespT response) {
        ByteBuf buffer = null;
        try (InputStream bytes = method.descriptor().streamResponse(response)) {
            int length = bytes.available();

            buffer = streams.buffer(MessageStream.PREFIX_BYTES + length);
            buffer.writeByte(0).writeInt(length);
            ((Drainable) bytes).drainTo(new ByteBufOutputStream(buffer));
            method.messages().add(1, length);
        } catch (IOException | RuntimeException | Error broken) {
            LOG.error("a response could not be encoded", broken);
            ReferenceCountUtil.release(buffer);
            return;
        }
        message = buffer;
    }

    /// @param trailers sent with an error only
    @Override
    public void close(Status status, Metadata trailers) {
        if (!close()) {
            throw new IllegalStateException("the call is closed");
        }
        boolean missing = status.isOk() && message == null;
        respond(
                missing ? Status.INTERNAL.withDescription(Responder.INTERNAL_ERROR) : status,
                trailers);
    }

    private synchronized boolean close() {
        boolean first = !closed;
        closed = true;
        return first;
    }

    private void respond(Status status, Metadata trailers) {
        ByteBuf response = message;
        if (status.isOk() && response != null) {
            streams.respond(this, response);
        } else {
            ReferenceCountUtil.release(response);
            streams.refuse(this, CallHeaders.trailersOnly(status, trailers));
        }
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public MethodDescriptor<ReqT, RespT> getMethodDescriptor() {
        return method.descriptor();
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public @Nullable String getAuthority() {
        CharSequence authority = headers.authority();
        return authority == null ? null : authority.toString();
    }
}
