package io.leme.gateway.keys.rest;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.common.recipe.LockQueue;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.StatusReply;
import io.leme.gateway.keys.space.CallSource;
import io.leme.gateway.keys.space.CallerKeys;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.space.OpenCall;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.ResponseHeader;
import java.time.Duration;
import java.util.Optional;

/// `/locks/NAMESPACE/NAME`. A lock is held by a lease, and its fencing token is the revision that
/// has created its key, so each holder has a greater one.
record RestLocks(RestTarget target, Request request) {
    Optional<KeyRequest> decode(String method) {
        return Optional.ofNullable(
                switch (target.name().isEmpty() ? "" : method) {
                    case "POST" -> new KeyRequest(KeyRight.TO_LOCK, this::acquire);
                    case "GET" -> new KeyRequest(KeyRight.LIST, this::holder);
                    case "DELETE" -> new KeyRequest(KeyRight.DELETE, this::release);
                    default -> null;
                });
    }

    private Reply acquire(NamespaceKeys keys, KeyCaller caller) {
        target.allow("ttl", "lease", "wait");
        Duration wait = target.duration("wait").orElse(Duration.ZERO);
        ByteString value = ByteString.copyFrom(request.body().get());
        long lease =
                target.ttlSeconds()
                        .map(seconds -> keys.leases().grantImplicit(seconds, caller).getID())
                        .orElseGet(this::lease);
        CallerKeys own = own(keys, caller);
        Runnable abandon = () -> target.ttlSeconds().ifPresent(_ -> keys.leases().abandon(lease));
        LockQueue.Ticket ticket;
        OpenCall call;
        try {
            ticket = new LockQueue(own, target.name()).join(lease, value, wait.isPositive());
            if (ticket.heldAtOnce().isPresent()) {
                return held(true, ticket, keys, lease);
            }
            call = own.open(ticket);
        } catch (StoreException | ApiException failure) {
            abandon.run();
            throw failure;
        }
        target.ttlSeconds().ifPresent(_ -> call.renewWhileOpen(lease));
        return CallSource.pending(
                call,
                () -> held(ticket.await(own.during(call, wait)).isPresent(), ticket, keys, lease),
                failure -> {
                    abandon.run();
                    return StatusReply.json(KeyErrors.statusOf(failure).status());
                });
    }

    /// The holder begins with the whole time to live.
    private Reply.Full held(boolean held, LockQueue.Ticket ticket, NamespaceKeys keys, long lease) {
        if (!held) {
            throw ApiErrors.of(
                    StatusReason.CONFLICT,
                    "the lock is held by an older key below "
                            + GoText.quoted(target.name().toStringUtf8() + "/"));
        }
        long seconds;
        try {
            seconds = keys.leases().keepAlive(lease).getTTL();
        } catch (StoreException | ApiException failure) {
            // Any other status would say that the client does not hold the lock.
            throw ApiErrors.timeout("the lock may be held, but its lease could not be renewed");
        }
        if (seconds <= 0) {
            throw KeyErrors.of(ErrorReason.LEASE_NOT_FOUND);
        }
        return KeyJson.reply(json ->
                json.bytes("key", ticket.key())
                        .number("token", ticket.token())
                        .lease(lease)
                        .number("ttl", seconds));
    }

    private Reply holder(NamespaceKeys keys, KeyCaller caller) {
        target.allow();
        KeyValue kv =
                Operations.first(new LockQueue(own(keys, caller), target.name()).holder())
                        .orElseThrow(() ->
                                ApiErrors.of(
                                        StatusReason.NOT_FOUND,
                                        "nobody holds the lock "
                                                + GoText.quoted(target.name().toStringUtf8())));
        return KeyJson.reply(json ->
                json.bytes("key", kv.getKey())
                        .number("token", kv.getCreateRevision())
                        .lease(kv.getLease())
                        .bytes("value", kv.getValue()));
    }

    private Reply release(NamespaceKeys keys, KeyCaller caller) {
        target.allow("lease");
        long lease = lease();
        NamespaceKeys.Result result =
                keys.run(
                        Operations.delete(
                                new LockQueue(own(keys, caller), target.name()).key(lease)),
                        caller);
        if (result.response().getResponseDeleteRange().getDeleted() == 0) {
            throw ApiErrors.of(
                    StatusReason.NOT_FOUND, "this lease neither holds the lock nor waits for it");
        }
        keys.leases().release(lease);
        return KeyJson.reply(json -> json.number("revision", result.revision()));
    }

    private static CallerKeys own(NamespaceKeys keys, KeyCaller caller) {
        return new CallerKeys(
                keys,
                caller,
                revision -> ResponseHeader.newBuilder().setRevision(revision).build());
    }

    private long lease() {
        if (target.lease() == 0) {
            throw ApiErrors.badRequest("a lock needs the parameter lease, or ttl for a new lease");
        }
        return target.lease();
    }
}
