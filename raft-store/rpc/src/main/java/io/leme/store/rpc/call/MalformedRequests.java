package io.leme.store.rpc.call;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Answers requests that cannot be parsed as gRPC for Go does. gRPC for Java treats them as errors
/// of the server and logs each with a stack trace, so that any client could fill the log.
///
/// Interceptors see such a request as null.
public final class MalformedRequests {
    private static final Status REFUSED =
            Status.INTERNAL.withDescription("grpc: error unmarshalling request");

    private MalformedRequests() {}

    /// The same service, with malformed requests answered.
    public static ServerServiceDefinition guarded(ServerServiceDefinition service) {
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();
        service.getMethods().forEach(method -> methods.add(guarded(method)));
        return ServiceDefinitions.of(service.getServiceDescriptor(), methods);
    }

    private static <ReqT, RespT> ServerMethodDefinition<ReqT, RespT> guarded(
            ServerMethodDefinition<ReqT, RespT> method) {
        MethodDescriptor<ReqT, RespT> known = method.getMethodDescriptor();
        ServerCallHandler<ReqT, RespT> handler = method.getServerCallHandler();
        boolean single = known.getType().clientSendsOneMessage();
        return ServerMethodDefinition.create(
                known.toBuilder(
                                new LenientMarshaller<>(known.getRequestMarshaller()),
                                known.getResponseMarshaller())
                        .build(),
                (call, metadata) -> {
                    ServerCall<ReqT, RespT> guardedCall = single ? call : new ClosableCall<>(call);
                    return new GuardedListener<>(
                            guardedCall, handler.startCall(guardedCall, metadata));
                });
    }

    /// Passes no events on after a malformed request.
    private static final class GuardedListener<ReqT>
            extends SimpleForwardingServerCallListener<ReqT> {
        private final ServerCall<ReqT, ?> call;
        private boolean refused;

        GuardedListener(ServerCall<ReqT, ?> call, ServerCall.Listener<ReqT> listener) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(@Nullable ReqT request) {
            if (refused) {
                return;
            }
            if (request != null) {
                super.onMessage(request);
                return;
            }
            refused = true;
            call.close(REFUSED, new Metadata());
            // Ends what the call has started, for example a watch stream.
            super.onCancel();
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!refused) {
                super.onReady();
            }
        }

        @Override
        public void onComplete() {
            if (!refused) {
                super.onComplete();
            }
        }

        @Override
        public void onCancel() {
            if (!refused) {
                super.onCancel();
            }
        }
    }

    /// Drops what is sent after the call was closed: a service may be sending from another thread,
    /// as for a watch stream, while a malformed request arrives.
    private static final class ClosableCall<ReqT, RespT>
            extends SimpleForwardingServerCall<ReqT, RespT> {
        private boolean closed;

        ClosableCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!closed) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(RespT message) {
            if (!closed) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }
    }

    /// Parses a malformed request as null.
    private record LenientMarshaller<ReqT>(Marshaller<ReqT> strict) implements Marshaller<ReqT> {
        @Override
        public InputStream stream(ReqT value) {
            return strict.stream(value);
        }

        @Override
        public @Nullable ReqT parse(InputStream stream) {
            try {
                return strict.parse(stream);
            } catch (StatusRuntimeException malformed) {
                return null;
            }
        }
    }
}
