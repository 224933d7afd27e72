package io.leme.gateway.keys.rest;

import static io.leme.gateway.keys.rest.RestConditions.etag;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRecovery;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// `/kv/NAMESPACE/KEY`, and the collection `/kv/NAMESPACE/`.
record RestKeys(RestTarget target, Request request) {
    private static final int NOT_MODIFIED = 304;

    /// The value, and its copy on the way to the store.
    private static final int COPIES = 2;

    Optional<KeyRequest> decode(String method) {
        Optional<ByteString> key = target.key();
        return Optional.ofNullable(
                switch (method) {
                    case "GET" -> {
                        if (target.isSet("watch")) {
                            yield new KeyRequest(
                                    key.map(KeyRight.WATCH::on).orElse(KeyRight.WATCH),
                                    (keys, caller) ->
                                            RestWatch.open(target, request, keys, caller));
                        }
                        yield key.map(each ->
                                        new KeyRequest(
                                                KeyRight.GET.on(each),
                                                (keys, caller) -> get(each, keys, caller)))
                                .orElse(new KeyRequest(KeyRight.LIST, this::list));
                    }
                    case "PUT" ->
                            new KeyRequest(
                                    toWrite(KeyRight.UPDATE, key.orElse(ByteString.EMPTY)),
                                    (keys, caller) ->
                                            put(key.orElse(ByteString.EMPTY), keys, caller));
                    case "DELETE" ->
                            key.map(each ->
                                            new KeyRequest(
                                                    toWrite(KeyRight.DELETE, each),
                                                    (keys, caller) -> delete(each, keys, caller)))
                                    .orElse(
                                            new KeyRequest(
                                                    KeyRight.DELETE_COLLECTION,
                                                    this::deletePrefix));
                    case "POST" ->
                            target.name().isEmpty() && !target.parameters().isEmpty()
                                    ? new KeyRequest(KeyRight.UPDATE, this::restore)
                                    : null;
                    default -> null;
                });
    }

    private Reply get(ByteString key, NamespaceKeys keys, KeyCaller caller) {
        target.allow("key", "revision", "watch");
        RangeResponse found =
                keys.range(
                        RangeRequest.newBuilder()
                                .setKey(key)
                                .setRevision(target.number("revision"))
                                .build(),
                        caller);
        Exchange exchange = caller.exchange();
        exchange.addResponseField("leme-revision", Long.toString(found.getHeader().getRevision()));
        KeyValue kv =
                Operations.first(found)
                        .orElseThrow(() ->
                                ApiErrors.notFound(
                                        KeyRight.RESOURCE.groupResource(), key.toStringUtf8()));
        if (kv.getLease() != 0) {
            exchange.addResponseField("leme-lease", Long.toHexString(kv.getLease()));
        }
        Reply reply =
                RestConditions.of(request).isNotModified(kv, caller)
                        ? new Reply.Full(NOT_MODIFIED, List.of(), new byte[0])
                        : Reply.of(
                                Reply.OK, "application/octet-stream", kv.getValue().toByteArray());
        return reply.with("etag", etag(kv.getModRevision()));
    }

    /// All pages are read at the revision of the first.
    private Reply list(NamespaceKeys keys, KeyCaller caller) {
        target.allow("prefix", "limit", "continue", "keysOnly", "revision", "watch");
        ByteString prefix = target.bytes("prefix").orElse(ByteString.EMPTY);
        boolean keysOnly = target.flag("keysOnly");
        RangeRequest.Builder range =
                Operations.prefix(prefix)
                        .setLimit(target.number("limit"))
                        .setRevision(target.number("revision"))
                        .setKeysOnly(keysOnly);
        target.bytes("continue")
                .filter(token -> !token.isEmpty())
                .ifPresent(token -> resume(range, prefix, token));
        RangeResponse page = keys.range(range.build(), caller);
        long revision =
                range.getRevision() > 0 ? range.getRevision() : page.getHeader().getRevision();
        RequestMemory.charge(KeyJson.encodingBytes(page.getKvsList().stream()));
        return KeyJson.reply(json -> {
            json.number("revision", revision);
            if (page.getMore()) {
                ByteString last = page.getKvsList().getLast().getKey();
                json.text(
                        "continue",
                        revision
                                + "."
                                + Base64.getUrlEncoder()
                                        .withoutPadding()
                                        .encodeToString(last.toByteArray()));
            }
            json.objects("items", page.getKvsList(), kv -> item -> item.keyValue(kv, !keysOnly));
        });
    }

    private static void resume(RangeRequest.Builder range, ByteString prefix, ByteString token) {
        String[] parts = token.toStringUtf8().split("\\.", 2);
        try {
            ByteString last =
                    ByteString.copyFrom(Base64.getUrlDecoder().decode(parts[parts.length - 1]));
            if (parts.length == 2 && last.startsWith(prefix)) {
                range.setRevision(Long.parseLong(parts[0])).setKey(last.concat(SpaceLayout.NO_END));
                return;
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw ApiErrors.badRequest("the parameter continue is not from a page of this prefix");
    }

    /// A put with a time to live gets a lease of its own, and releases that of the put before it.
    private Reply put(ByteString key, NamespaceKeys keys, KeyCaller caller) {
        target.allow("key", "ttl", "lease");
        RestConditions conditions = RestConditions.of(request);
        byte[] value = request.body().get();
        RequestMemory.charge((long) COPIES * value.length);
        var put =
                PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(UnsafeByteOperations.unsafeWrap(value));
        if (target.ttlSeconds().isEmpty()) {
            long lease = target.lease();
            return written(
                    conditions.write(key, Operations.of(put.setLease(lease).build()), keys, caller),
                    lease,
                    0);
        }
        long seconds = target.ttlSeconds().orElseThrow();
        // A put that fails its condition must not renew anything.
        Optional<Reply> renewed =
                RestConditions.isIn(request) ? Optional.empty() : renew(put, seconds, keys, caller);
        if (renewed.isPresent()) {
            return renewed.get();
        }

        LeaseGrantResponse granted = keys.leases().grantImplicit(seconds, caller);
        long unused = granted.getID();
        try {
            put.setLease(granted.getID()).setPrevKv(true);
            NamespaceKeys.Result result =
                    conditions.write(key, Operations.of(put.build()), keys, caller);
            unused = result.response().getResponsePut().getPrevKv().getLease();
            return written(result, granted.getID(), granted.getTTL());
        } catch (StoreException failure) {
            if (failure.family() == ErrorFamily.UNKNOWN_OUTCOME) {
                // The put may still arrive, and a revocation would then delete its key.
                unused = 0;
            }
            throw failure;
        } finally {
            keys.leases().release(unused);
        }
    }

    /// A heartbeat renews the lease that its key has, so that it also works at the quota of leases.
    /// It writes only if the key still has it, because whoever removes the key revokes the lease.
    private static Optional<Reply> renew(
            PutRequest.Builder put, long seconds, NamespaceKeys keys, KeyCaller caller) {
        var read = RangeRequest.newBuilder().setKey(put.getKey()).build();
        long lease = Operations.first(keys.range(read, caller)).map(KeyValue::getLease).orElse(0L);
        if (!keys.leases().renewImplicit(lease, seconds)) {
            return Optional.empty();
        }
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(Operations.attachedTo(put.getKey(), lease))
                        .addSuccess(Operations.of(put.setLease(lease).build()));
        return Optional.of(keys.run(Operations.of(txn.build()), caller))
                .filter(result -> result.response().getResponseTxn().getSucceeded())
                .map(result -> written(result, lease, seconds));
    }

    private static Reply written(NamespaceKeys.Result result, long lease, long ttlSeconds) {
        return KeyJson.reply(
                        json -> {
                            json.number("revision", result.revision()).lease(lease);
                            if (ttlSeconds > 0) {
                                json.number("ttl", ttlSeconds);
                            }
                        })
                .with("etag", etag(result.revision()));
    }

    private Reply delete(ByteString key, NamespaceKeys keys, KeyCaller caller) {
        target.allow("key");
        var delete = DeleteRangeRequest.newBuilder().setKey(key).setPrevKv(true).build();
        NamespaceKeys.Result result =
                RestConditions.of(request).write(key, Operations.of(delete), keys, caller);
        result.response()
                .getResponseDeleteRange()
                .getPrevKvsList()
                .forEach(kv -> keys.leases().release(kv.getLease()));
        return deleted(result);
    }

    private Reply restore(NamespaceKeys keys, KeyCaller caller) {
        target.allow("restore", "continue");
        String token = target.bytes("continue").orElse(ByteString.EMPTY).toStringUtf8();
        if (target.number("restore") == 0
                || token.length() % 2 != 0
                || !token.matches("\\p{XDigit}*")) {
            throw ApiErrors.badRequest(
                    "restore must be a revision, and continue from the page before");
        }
        KeyRecovery.Page page =
                new KeyRecovery(keys, caller, target.number("restore"))
                        .copy(ByteString.fromHex(token));
        return KeyJson.reply(json -> {
            json.number("restored", page.restored()).number("kept", page.kept());
            if (!page.next().isEmpty()) {
                json.text("continue", HexFormat.of().formatHex(page.next().toByteArray()));
            }
        });
    }

    private Reply deletePrefix(NamespaceKeys keys, KeyCaller caller) {
        target.allow("prefix", "all");
        ByteString prefix = target.bytes("prefix").orElse(ByteString.EMPTY);
        if (RestConditions.isIn(request)) {
            throw ApiErrors.badRequest("the deletion of several keys takes no condition");
        }
        boolean all = target.flag("all") && !target.bytes("all").orElseThrow().isEmpty();
        return deleted(keys.run(deletion(prefix, all), caller));
    }

    /// Every deletion of several keys over REST. An empty prefix is refused, because it may come
    /// from a variable that a script has not set.
    static RequestOp deletion(ByteString prefix, boolean all) {
        if (prefix.isEmpty() != all) {
            throw ApiErrors.badRequest(
                    "to delete several keys, give either a prefix that is not empty, or all=1"
                            + " (in a transaction, \"all\": true)");
        }
        RangeRequest.Builder range = Operations.prefix(prefix);
        return Operations.of(
                DeleteRangeRequest.newBuilder()
                        .setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .build());
    }

    private static Reply deleted(NamespaceKeys.Result result) {
        return KeyJson.reply(json ->
                json.number("revision", result.revision())
                        .number(
                                "deleted",
                                result.response().getResponseDeleteRange().getDeleted()));
    }

    /// A condition compares the key, which needs the right to read it.
    private List<KeyRight> toWrite(KeyRight right, ByteString key) {
        return RestConditions.isIn(request)
                ? List.of(right.on(key), KeyRight.GET.on(key))
                : List.of(right.on(key));
    }
}
