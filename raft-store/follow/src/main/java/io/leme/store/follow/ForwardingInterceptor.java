package io.leme.store.follow;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.apply.CommandAccessCheck;
import io.leme.store.auth.AuthState;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.GrantLease;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.RevokeLease;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.kv.SpaceService;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseLeasesResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.RecordedGrant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Diverts the calls that a standby can't serve itself to the [CallRouter]. The source sees the
/// standby's credentials, so the caller's permissions are checked here, by the rules of the state
/// machine.
final class ForwardingInterceptor implements ServerInterceptor {
    private static final Set<String> FORWARDED =
            Set.of(
                    "etcdserverpb.KV/Put",
                    "etcdserverpb.KV/DeleteRange",
                    "etcdserverpb.KV/Txn",
                    "etcdserverpb.KV/Compact",
                    "etcdserverpb.Lease/LeaseGrant",
                    "etcdserverpb.Lease/LeaseRevoke",
                    "etcdserverpb.Lease/LeaseTimeToLive",
                    "etcdserverpb.Lease/LeaseLeases",
                    "lemepb.Spaces/Grant");

    /// Their requests may need a certificate, also on a stream from before the member followed.
    private static final Set<String> GUARDED =
            Set.of("etcdserverpb.Lease/LeaseKeepAlive", "etcdserverpb.Maintenance/Alarm");

    /// All that is served without a complete copy, with outdated users, or without a certificate.
    private static final Set<String> WITHOUT_DATA =
            Set.of(
                    "etcdserverpb.Auth/Authenticate",
                    "etcdserverpb.Auth/AuthStatus",
                    "etcdserverpb.Cluster/MemberList",
                    "etcdserverpb.Maintenance/Status",
                    "etcdserverpb.Maintenance/Alarm",
                    "etcdserverpb.Maintenance/Defragment",
                    "grpc.health.v1.Health/Check",
                    "grpc.health.v1.Health/List",
                    "grpc.health.v1.Health/Watch");

    private static final int FEW_VALUES = 8;

    private final Replica replica;
    private final CallRouter router;
    private final BooleanSupplier hasData;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;
    private final RequestChecks checks;

    /// Bounds the memory for responses with many values.
    private final Semaphore largeResponses = new Semaphore(2, true);

    private final CertificateGuard certificates;

    ForwardingInterceptor(
            Replica replica,
            CallRouter router,
            BooleanSupplier hasData,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            CertificateGuard certificates) {
        this.certificates = certificates;
        this.replica = replica;
        this.router = router;
        this.hasData = hasData;
        this.callers = callers;
        this.headers = headers;
        this.checks = new RequestChecks(replica.parts.settings().cluster().maxTxnOps());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (!hasData.getAsBoolean() && !WITHOUT_DATA.contains(method)) {
            call.close(Statuses.of(StoreError.FOLLOWER_INCOMPLETE), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        if (replica.outdatedUsers.areOutdated() && !WITHOUT_DATA.contains(method)) {
            call.close(Statuses.of(StoreError.USERS_OUTDATED), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        boolean follows = replica.state().isFollower();
        Optional<Status> refusal =
                follows && !WITHOUT_DATA.contains(method)
                        ? certificates.refusal(call)
                        : Optional.empty();
        if (refusal.isPresent()) {
            call.close(refusal.get(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        ServerCall.Listener<Q> service = next.startCall(call, metadata);
        if (follows && FORWARDED.contains(method)) {
            return new Diversion<>(call, service);
        }
        return GUARDED.contains(method)
                ? certificates.guard(call, service, this::needsCertificate)
                : service;
    }

    /// An alarm stops the copying, and its end resumes it.
    private boolean needsCertificate(Object request) {
        return replica.state().isFollower()
                && !(request instanceof AlarmRequest alarm
                        && alarm.getAction() == AlarmRequest.AlarmAction.GET);
    }

    private static boolean isLeaseRead(Object request) {
        return request instanceof LeaseTimeToLiveRequest || request instanceof LeaseLeasesRequest;
    }

    /// A service acts when the client half-closes, so that event is held back until it is known who
    /// serves the call.
    private final class Diversion<Q, A> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, A> call;
        private @Nullable Q request;
        private int requests;

        Diversion(ServerCall<Q, A> call, ServerCall.Listener<Q> service) {
            super(service);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            request = message;
            requests++;
            super.onMessage(message);
        }

        @Override
        public void onHalfClose() {
            Q message = request;
            if (message == null || requests > 1 || isLocal(message)) {
                super.onHalfClose();
                return;
            }
            Context context = Context.current();
            var _ =
                    router.submit(
                                    ((Message) message).getSerializedSize(),
                                    () -> {
                                        // Forked, so that a client that gives up does not look like
                                        // a failure of the source.
                                        context.fork()
                                                .run(() ->
                                                        forward(call.getMethodDescriptor(), message)
                                                                .ifPresentOrElse(
                                                                        this::respond,
                                                                        super::onHalfClose));
                                        return true;
                                    })
                            .exceptionally(this::fail);
        }

        @SuppressWarnings("unchecked")
        private void respond(A response) {
            var message = (Message) response;
            ResponseHeader own = headers.at(headerOf(message).getRevision());
            call.sendHeaders(new Metadata());
            call.sendMessage((A) message.toBuilder().setField(headerField(message), own).build());
            call.close(Status.OK, new Metadata());
        }

        private boolean fail(Throwable failure) {
            call.close(
                    StoreErrorException.causeOf(failure) instanceof StatusRuntimeException refused
                            ? refused.getStatus()
                            : Responder.status(failure),
                    new Metadata());
            return false;
        }
    }

    private boolean isLocal(Object request) {
        boolean view = replica.settings.mode() == FollowSettings.Mode.VIEW;
        return switch (request) {
            case TxnRequest txn ->
                    Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                            .allMatch(RequestOp::hasRequestRange);
            // No lease has the id 0, with which commands probe for a leader.
            case LeaseTimeToLiveRequest lease -> view || lease.getID() == 0;
            case LeaseLeasesRequest _ -> view;
            default -> false;
        };
    }

    private <Q, A> Optional<A> forward(MethodDescriptor<Q, A> method, Q request) {
        if (isLeaseRead(request)) {
            Optional<A> response = router.repeat((source, _) -> source.read(method, request));
            response.ifPresent(this::authorizeRead);
            return response;
        }
        Command command = commandOf(request);
        boolean large =
                command instanceof TxnOperation operation && returnedValues(operation) > FEW_VALUES;
        if (large) {
            awaitRoom();
        }
        try {
            return router.write(
                    method,
                    request,
                    () -> authorize(command),
                    response -> headerOf((Message) response));
        } finally {
            largeResponses.release(large ? 1 : 0);
        }
    }

    /// The queue is fair, and those that have waited too long leave it at once, so it needs no
    /// timer.
    private void awaitRoom() {
        long startNanos = replica.nanos();
        largeResponses.acquireUninterruptibly();
        if (replica.since(startNanos).compareTo(Replica.TIMEOUT) > 0) {
            largeResponses.release();
            throw new StoreErrorException(StoreError.TOO_MANY_REQUESTS);
        }
    }

    /// The most values in the response, or more than [#FEW_VALUES] if that is not known.
    private static int returnedValues(TxnOperation operation) {
        int many = FEW_VALUES + 1;
        return switch (operation) {
            case Put put -> put.prevKv() ? 1 : 0;
            case DeleteRange delete when !delete.prevKv() -> 0;
            case DeleteRange delete -> delete.range().isSingle() ? 1 : many;
            case Range range ->
                    range.range().isSingle() || range.countOnly() || range.limit() == 1 ? 1 : many;
            case Transaction txn ->
                    Stream.concat(txn.success().stream(), txn.failure().stream())
                            .mapToInt(ForwardingInterceptor::returnedValues)
                            .sum();
        };
    }

    private Command commandOf(Object request) {
        return switch (request) {
            case PutRequest put -> {
                checks.check(put);
                yield RequestConverter.put(put);
            }
            case DeleteRangeRequest delete -> {
                checks.check(delete);
                yield RequestConverter.delete(delete);
            }
            case TxnRequest txn -> {
                checks.check(txn);
                yield RequestConverter.txn(txn);
            }
            case CompactionRequest compact -> new Compact(compact.getRevision());
            case LeaseGrantRequest grant -> new GrantLease(grant.getID(), grant.getTTL());
            case RecordedGrant grant -> commandOf(SpaceService.txnOf(grant));
            case LeaseRevokeRequest revoke -> new RevokeLease(revoke.getID());
            default -> throw new IllegalArgumentException("not a write: " + request.getClass());
        };
    }

    private void authorize(Command command) {
        Caller caller = currentCaller();
        AuthState auth = caller.rights();
        if (!auth.enabled()) {
            return;
        }
        if (command instanceof Compact) {
            caller.requireRoot();
        }
        var asCaller =
                new CallerCommand(
                        caller.identity().user(), caller.identity().authRevision(), command);
        try (ReadView view = replica.parts.state().open()) {
            StoreErrorException.throwIfPresent(
                    new CommandAccessCheck(auth, view.rows()).refusal(asCaller));
        }
    }

    private void authorizeRead(Object response) {
        Caller caller = currentCaller();
        caller.requireUser();
        if (response instanceof LeaseTimeToLiveResponse lease) {
            lease.getKeysList()
                    .forEach(key ->
                            caller.requireRead(KeyInterval.single(RequestConverter.bytes(key))));
        } else if (response instanceof LeaseLeasesResponse all) {
            try (ReadView view = replica.parts.state().open()) {
                caller.requireReadOfLeases(
                        view, all.getLeasesList().stream().map(LeaseStatus::getID).toList());
            }
        }
    }

    private Caller currentCaller() {
        return router.rights.current(callers);
    }

    private static ResponseHeader headerOf(Message response) {
        return (ResponseHeader) response.getField(headerField(response));
    }

    private static FieldDescriptor headerField(Message response) {
        return response.getDescriptorForType().findFieldByNumber(PutResponse.HEADER_FIELD_NUMBER);
    }
}
