package io.leme.store.rpc.limit;

import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.limit.ConnectionShare.Work;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// Holds the calls of some methods to the [ConnectionShare] of their connection. Only these methods
/// are wrapped, so that writes pay nothing.
public final class SharedMethods {
    private static final Set<String> WITH_MEMORY =
            Set.of(
                    "etcdserverpb.KV/Range",
                    "etcdserverpb.KV/RangeStream",
                    "lemepb.History/Changes");

    private static final Map<String, Work> WITH_TURNS =
            Map.of(
                    "etcdserverpb.Maintenance/Snapshot", Work.SNAPSHOT,
                    "etcdserverpb.Auth/Authenticate", Work.PASSWORD,
                    "etcdserverpb.Auth/UserAdd", Work.PASSWORD,
                    "etcdserverpb.Auth/UserChangePassword", Work.PASSWORD);

    private SharedMethods() {}

    public static ServerServiceDefinition of(ServerServiceDefinition service) {
        var shared = ServerServiceDefinition.builder(service.getServiceDescriptor());
        service.getMethods().forEach(method -> shared.addMethod(wrap(method)));
        return shared.build();
    }

    private static <ReqT, RespT> ServerMethodDefinition<ReqT, RespT> wrap(
            ServerMethodDefinition<ReqT, RespT> method) {
        String name = method.getMethodDescriptor().getFullMethodName();
        Work work = WITH_TURNS.get(name);
        if (work == null && !WITH_MEMORY.contains(name)) {
            return method;
        }
        ServerCallHandler<ReqT, RespT> next = method.getServerCallHandler();
        return method.withServerCallHandler((call, metadata) -> {
            ConnectionShare share = ConnectionShare.find(call);
            if (share == null) {
                return next.startCall(call, metadata);
            }
            if (work == null) {
                return asCurrent(share, next.startCall(call, metadata));
            }
            var waiting = new WaitingCall<>(call);
            return waiting.inTurn(share, work, next.startCall(waiting, metadata));
        });
    }

    /// gRPC calls a method with one request when the client has closed its side.
    private static <ReqT> ServerCall.Listener<ReqT> asCurrent(
            ConnectionShare share, ServerCall.Listener<ReqT> service) {
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onHalfClose() {
                share.run(service::onHalfClose);
            }
        };
    }

    /// A call that waits for its turn, and keeps it until the service closes the call.
    private static final class WaitingCall<ReqT, RespT>
            extends SimpleForwardingServerCall<ReqT, RespT> {
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        WaitingCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        Listener<ReqT> inTurn(ConnectionShare share, Work work, Listener<ReqT> service) {
            return new SimpleForwardingServerCallListener<>(service) {
                private Runnable withdraw = () -> {};

                @Override
                public void onHalfClose() {
                    Runnable method = Context.current().wrap(service::onHalfClose);
                    withdraw = share.inTurn(work, () -> start(method));
                }

                @Override
                public void onCancel() {
                    withdraw.run();
                    super.onCancel();
                }
            };
        }

        private CompletableFuture<?> start(Runnable method) {
            var _ =
                    CompletableFuture.runAsync(method, Runnable::run)
                            .exceptionally(failure -> {
                                close(Responder.status(failure), new Metadata());
                                return null;
                            });
            return closed;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            closed.complete(null);
            super.close(status, trailers);
        }
    }
}
