package io.leme.store.rpc.http2;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Puts the [MessageStream] of each bidirectional call into its context. Has to be the first
/// interceptor, because only that is certain to run while the call's headers are read.
public final class MessageStreamInterceptor implements ServerInterceptor {
    private static final Context.Key<MessageStream> STREAM = Context.key("io.leme.message-stream");

    /// The stream of the current call, if the call is being started on the event loop of its
    /// connection. In-process calls have none, and delayed calls start on another thread.
    public static Optional<MessageStream> current() {
        return Optional.<MessageStream>ofNullable(STREAM.get())
                .filter(MessageStream::isOnEventLoop);
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        if (call.getMethodDescriptor().getType() != MethodType.BIDI_STREAMING) {
            return next.startCall(call, metadata);
        }
        @Nullable MessageStreamFactory streams = call.getAttributes().get(MessageStreamFactory.KEY);
        if (streams == null) {
            return next.startCall(call, metadata);
        }
        MessageStream stream = streams.create(call.getMethodDescriptor().getFullMethodName());
        return Contexts.interceptCall(
                Context.current().withValue(STREAM, stream), call, metadata, next);
    }
}
