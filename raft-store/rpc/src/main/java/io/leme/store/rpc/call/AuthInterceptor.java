package io.leme.store.rpc.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Adds the caller's credentials to the context of each call, and lets only root call
/// administrative methods. Permissions on keys are checked where keys are read and where commands
/// are applied. The permission to change alarms depends on the request, and is checked by its
/// service.
public final class AuthInterceptor implements ServerInterceptor {
    private static final Set<String> ROOT_METHODS =
            Set.of(
                    "etcdserverpb.KV/Compact",
                    "etcdserverpb.Maintenance/Defragment",
                    "etcdserverpb.Maintenance/Hash",
                    "etcdserverpb.Maintenance/HashKV",
                    "etcdserverpb.Maintenance/Snapshot",
                    "etcdserverpb.Maintenance/MoveLeader",
                    "etcdserverpb.Maintenance/Downgrade",
                    "etcdserverpb.Cluster/MemberAdd",
                    "etcdserverpb.Cluster/MemberRemove",
                    "etcdserverpb.Cluster/MemberUpdate",
                    "etcdserverpb.Cluster/MemberPromote",
                    "lemepb.Follow/Promote");

    private static final Set<String> USER_METHODS =
            Set.of(
                    "etcdserverpb.Maintenance/Alarm",
                    "etcdserverpb.Maintenance/Status",
                    "etcdserverpb.Lease/LeaseGrant",
                    "etcdserverpb.Lease/LeaseRevoke",
                    "etcdserverpb.Lease/LeaseKeepAlive",
                    "etcdserverpb.Lease/LeaseTimeToLive",
                    "etcdserverpb.Lease/LeaseLeases",
                    "etcdserverpb.Cluster/MemberList",
                    "lemepb.Follow/Status");

    private final CallerAuthenticator callers;
    private final BiFunction<ServerCall<?, ?>, Metadata, Optional<String>> commonName;

    /// @param commonName finds the common name in the client's certificate, if certificates name
    ///   users
    public AuthInterceptor(
            CallerAuthenticator callers,
            BiFunction<ServerCall<?, ?>, Metadata, Optional<String>> commonName) {
        this.callers = callers;
        this.commonName = commonName;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        Optional<String> token = CallerCredentials.token(metadata);
        CompletableFuture<Void> caughtUp = callers.caughtUp(token);
        if (caughtUp.isDone()) {
            return authorize(call, metadata, token, next);
        }
        // A step of its own, so that the wait does not hold a cancelled call and its metadata.
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        var delayed = new DelayedListener<ReqT>(() -> proceed.cancel(false));
        Runnable start = () -> delayed.start(() -> authorize(call, metadata, token, next));
        var _ =
                proceed.thenRun(Context.current().wrap(start))
                        .exceptionally(failure -> {
                            if (!proceed.isCancelled()) {
                                call.close(Status.INTERNAL.withCause(failure), new Metadata());
                            }
                            return null;
                        });
        var _ = caughtUp.whenComplete((_, _) -> proceed.complete(null));
        return delayed;
    }

    private <ReqT, RespT> ServerCall.Listener<ReqT> authorize(
            ServerCall<ReqT, RespT> call,
            Metadata metadata,
            Optional<String> token,
            ServerCallHandler<ReqT, RespT> next) {
        // A stream needs its credentials even now: authentication may be turned on while it is
        // open.
        if (!callers.isAuthOn() && call.getMethodDescriptor().getType().clientSendsOneMessage()) {
            return next.startCall(call, metadata);
        }

        CallerCredentials credentials =
                new CallerCredentials(token, commonName.apply(call, metadata));
        try {
            require(call.getMethodDescriptor().getFullMethodName(), credentials);
        } catch (StoreErrorException refused) {
            call.close(Statuses.of(refused.error()), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return Contexts.interceptCall(credentials.addTo(Context.current()), call, metadata, next);
    }

    private void require(String method, CallerCredentials credentials) {
        if (!callers.isAuthOn()) {
            return;
        }
        if (ROOT_METHODS.contains(method)) {
            find(credentials).requireRoot();
        } else if (USER_METHODS.contains(method)) {
            find(credentials).requireUser();
        }
    }

    private Caller find(CallerCredentials credentials) {
        return callers.find(credentials.token(), credentials.commonName());
    }

    /// The listener of a call that starts later than it arrived. Earlier events are kept in order;
    /// there are hardly any, because gRPC delivers no message before the call requests one.
    ///
    /// Threads: one thread starts the call, another one of gRPC's delivers events; each holds the
    /// lock.
    public static final class DelayedListener<ReqT> extends Listener<ReqT> {
        private final List<Consumer<Listener<ReqT>>> pending = new ArrayList<>();
        private final Runnable cancelled;
        private @Nullable Listener<ReqT> delegate;

        /// @param cancelled called when the client has cancelled the call
        public DelayedListener(Runnable cancelled) {
            this.cancelled = cancelled;
        }

        public synchronized void start(Supplier<Listener<ReqT>> call) {
            Listener<ReqT> listener = call.get();
            delegate = listener;
            pending.forEach(event -> event.accept(listener));
            pending.clear();
        }

        @Override
        public void onMessage(ReqT message) {
            deliver(listener -> listener.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            deliver(Listener::onHalfClose);
        }

        @Override
        public void onCancel() {
            cancelled.run();
            deliver(Listener::onCancel);
        }

        @Override
        public void onComplete() {
            deliver(Listener::onComplete);
        }

        @Override
        public void onReady() {
            deliver(Listener::onReady);
        }

        private synchronized void deliver(Consumer<Listener<ReqT>> event) {
            if (delegate == null) {
                pending.add(event);
            } else {
                event.accept(delegate);
            }
        }
    }
}
