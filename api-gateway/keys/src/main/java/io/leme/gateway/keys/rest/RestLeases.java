package io.leme.gateway.keys.rest;

import io.leme.client.error.ErrorReason;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRequest;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import java.util.List;
import java.util.Optional;

/// `/leases/NAMESPACE/ID`, and the collection `/leases/NAMESPACE`.
record RestLeases(RestTarget target) {
    Optional<KeyRequest> decode(String method) {
        return Optional.ofNullable(
                switch (method + (target.name().isEmpty() ? "" : " ID")) {
                    case "POST" -> new KeyRequest(KeyRight.UPDATE, this::grant);
                    case "GET" -> new KeyRequest(KeyRight.LIST, (keys, _) -> list(keys));
                    case "GET ID" -> new KeyRequest(KeyRight.LIST, (keys, _) -> get(keys));
                    case "PUT ID" -> new KeyRequest(KeyRight.UPDATE, (keys, _) -> renew(keys));
                    case "DELETE ID" ->
                            new KeyRequest(
                                    KeyRight.DELETE,
                                    (keys, caller) -> {
                                        long revision = keys.leases().revoke(id(), caller);
                                        return KeyJson.reply(
                                                json -> json.number("revision", revision));
                                    });
                    default -> null;
                });
    }

    private Reply grant(NamespaceKeys keys, KeyCaller caller) {
        target.allow("ttl");
        long seconds =
                target.ttlSeconds()
                        .orElseThrow(() ->
                                ApiErrors.badRequest(
                                        "the parameter ttl is required, such as ttl=10s"));
        LeaseGrantResponse granted =
                keys.leases().grant(LeaseGrantRequest.newBuilder().setTTL(seconds).build(), caller);
        return KeyJson.reply(json -> json.lease(granted.getID()).number("ttl", granted.getTTL()));
    }

    private Reply list(NamespaceKeys keys) {
        target.allow();
        List<LeaseStatus> leases = keys.leases().list().getLeasesList();
        return KeyJson.reply(
                json -> json.objects("items", leases, lease -> item -> item.lease(lease.getID())));
    }

    private Reply get(NamespaceKeys keys) {
        LeaseTimeToLiveResponse lease =
                keys.leases()
                        .timeToLive(
                                LeaseTimeToLiveRequest.newBuilder()
                                        .setID(id())
                                        .setKeys(true)
                                        .build());
        if (lease.getGrantedTTL() == 0) {
            throw KeyErrors.of(ErrorReason.LEASE_NOT_FOUND);
        }
        return KeyJson.reply(json ->
                json.lease(lease.getID())
                        .number("ttl", lease.getGrantedTTL())
                        .number("remaining", Math.max(0, lease.getTTL()))
                        .objects(
                                "items",
                                lease.getKeysList(),
                                key -> item -> item.bytes("key", key)));
    }

    private Reply renew(NamespaceKeys keys) {
        LeaseKeepAliveResponse renewed = keys.leases().keepAlive(id());
        if (renewed.getTTL() <= 0) {
            throw KeyErrors.of(ErrorReason.LEASE_NOT_FOUND);
        }
        return KeyJson.reply(json -> json.lease(renewed.getID()).number("ttl", renewed.getTTL()));
    }

    private long id() {
        target.allow();
        String text = target.name().toStringUtf8();
        return KeyJson.leaseId(text)
                .orElseThrow(() ->
                        ApiErrors.badRequest(
                                GoText.quoted(text) + " is not the hexadecimal ID of a lease"));
    }
}
