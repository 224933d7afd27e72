package io.leme.store.rpc.call;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// One call of [io.leme.common.direct.DirectCalls], as interceptors and services see it.
///
/// Threads: the caller's delivers the request, and any may respond, one at a time. The later of the
/// two tells the listener of the end, because its methods must not overlap.
final class DirectCall<ReqT, RespT, R> extends ServerCall<ReqT, RespT> {
    private final ServerMethodDefinition<ReqT, RespT> method;
    private final MethodDescriptor<?, R> called;
    private final Attributes attributes;
    private final Context.CancellableContext context;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final AtomicInteger busy = new AtomicInteger(2);
    private Listener<ReqT> listener = new Listener<>() {};
    private @Nullable R response;
    private Status failure = Status.INTERNAL.withDescription(Responder.INTERNAL_ERROR);

    /// @param called the method as the client has it
    DirectCall(
            ServerMethodDefinition<ReqT, RespT> method,
            MethodDescriptor<?, R> called,
            Attributes attributes,
            Context parent) {
        this.method = method;
        this.called = called;
        this.attributes = attributes;
        this.context = parent.withCancellation();
    }

    // An exception of a service must end the call, and not the caller's connection.
    @SuppressWarnings("IllegalCatch")
    CompletableFuture<R> start(InputStream request, Metadata headers) {
        var _ = result.whenComplete((_, _) -> leave());
        Context outer = context.attach();
        try {
            listener = method.getServerCallHandler().startCall(this, headers);
            listener.onMessage(method.getMethodDescriptor().parseRequest(request));
            listener.onHalfClose();
        } catch (RuntimeException broken) {
            close(Responder.status(broken), new Metadata());
        } finally {
            context.detach(outer);
            leave();
        }
        return result;
    }

    private void leave() {
        if (busy.decrementAndGet() == 0) {
            try {
                context.run(isCancelled() ? listener::onCancel : listener::onComplete);
            } finally {
                context.close();
            }
        }
    }

    /// No interceptor delays a unary call of a client in this process.
    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata ignored) {}

    /// The client may refuse the response, as one that is too large.
    @Override
    @SuppressWarnings("IllegalCatch")
    public void sendMessage(RespT message) {
        try (InputStream bytes = method.getMethodDescriptor().streamResponse(message)) {
            response = called.parseResponse(bytes);
        } catch (IOException | RuntimeException refused) {
            failure = Status.CANCELLED.withCause(refused);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (status.isOk() && response != null) {
            result.complete(response);
        } else {
            result.completeExceptionally((status.isOk() ? failure : status).asException());
        }
    }

    @Override
    public boolean isCancelled() {
        return result.isCancelled();
    }

    @Override
    public MethodDescriptor<ReqT, RespT> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }
}
