package io.leme.gateway.keys.grpc;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.filter.AuditIdFilter;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a call of a known caller from the event loop to the store and back, in the order of the
/// filters: memory, a seat, the rights. It refuses nothing itself. A call that lacks anything is
/// passed on to the filters, unless it may have changed something.
///
/// Threads: the event loop, but the store's answer may come on any.
final class LoopWork implements LoopCalls.Work {
    private static final Logger LOG = LoggerFactory.getLogger(LoopWork.class);

    /// The objects of a call, and a small response.
    private static final long CALL_BYTES = 8 * 1024;

    private final KnownCallers.Caller caller;
    private final Function<byte[], LoopRequest> decoder;
    private KeptDecisions.@Nullable Admission admission;
    private KeyCalls.@Nullable Immediate sender;
    private boolean ended;

    LoopWork(KnownCallers.Caller caller, Function<byte[], LoopRequest> decoder) {
        this.caller = caller;
        this.decoder = decoder;
    }

    @Override
    public void start(byte[] message, LoopCalls.Call call) {
        LoopRequest request;
        try {
            request = decoder.apply(message);
        } catch (StoreException invalid) {
            call.passOn();
            return;
        }
        caller.note(request.rights());
        KnownCallers.Rights rights = caller.rights();
        KeyRight first = request.rights().getFirst();
        KeptDecisions.Permit permit = rights.permits().get(first.verb());
        if (permit != null
                && rights.cover(request.rights())
                && call.tryCharge(permit.user().name(), CALL_BYTES + request.bytes())) {
            admission = permit.admit(!first.name().isEmpty()).orElse(null);
        }
        if (admission == null) {
            call.passOn();
        } else if (admission.seated().isDone() && rights.hold(request.rights())) {
            send(request, rights, call);
        } else {
            var _ = admission.seated().thenRunAsync(() -> afterWait(request, call, true), call);
        }
    }

    private void afterWait(LoopRequest request, LoopCalls.Call call, boolean mayRenew) {
        if (ended) {
            return;
        }
        KnownCallers.Rights rights = caller.rights();
        if (call.isLate()) {
            fail(KeyErrors.of(ErrorReason.TIMED_OUT), call);
        } else if (rights.hold(request.rights())) {
            send(request, rights, call);
        } else if (mayRenew) {
            var _ =
                    caller.renew()
                            .whenCompleteAsync((_, _) -> afterWait(request, call, false), call);
        } else {
            call.passOn();
        }
    }

    private void send(LoopRequest request, KnownCallers.Rights rights, LoopCalls.Call call) {
        String verb = request.rights().getFirst().verb();
        KeptDecisions.Permit permit = Objects.requireNonNull(rights.permits().get(verb));
        NamespaceKeys keys = Objects.requireNonNull(rights.keys());
        String user = permit.user().name();
        sender =
                keys.immediate(
                        () ->
                                new Author(
                                        user,
                                        rights.client(),
                                        verb,
                                        AuditIdFilter.random(),
                                        permit.impersonator().map(User::name).orElse("")),
                        bytes -> call.tryCharge(user, bytes),
                        call::append);
        CompletableFuture<byte[]> response;
        try {
            response = request.action().apply(keys, sender);
        } catch (StoreException | ApiException beforeTheStore) {
            call.passOn();
            return;
        }
        var _ =
                response.whenComplete((start, failure) -> {
                    if (failure == null) {
                        Objects.requireNonNull(admission).end(Reply.OK);
                        call.respond(start);
                    } else {
                        failed(KeyErrors.cause(failure), call);
                    }
                });
    }

    private void failed(Throwable failure, LoopCalls.Call call) {
        switch (failure) {
            case StoreException store
                    when store.family() == ErrorFamily.NOT_NOW
                            && (store.code() == ErrorCode.UNAVAILABLE
                                    || store.is(ErrorReason.TOO_MANY_REQUESTS)) ->
                    call.passOn();
            case StoreException store -> fail(store, call);
            case ApiException _, CancellationException _ -> call.passOn();
            default -> {
                LOG.error("A call for keys has failed", failure);
                fail(KeyErrors.of(ErrorReason.TIMED_OUT), call);
            }
        }
    }

    private void fail(StoreException failure, LoopCalls.Call call) {
        Objects.requireNonNull(admission).end(KeyErrors.status(failure).status().code());
        call.refuse(GrpcReplies.failure(failure).fields());
    }

    @Override
    public void end() {
        ended = true;
        if (sender != null) {
            sender.cancel();
        }
        if (admission != null) {
            boolean _ = admission.leave();
        }
    }
}
