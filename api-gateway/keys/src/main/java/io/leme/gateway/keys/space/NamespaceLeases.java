package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorReason;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.LeaseIds;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseLeasesResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.space.RecordedGrant;
import io.leme.wire.space.SpacesGrpc;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/// The leases of one namespace. It owns a lease while it has the lease's record: a key that is
/// attached to it, and ends with it. A put compares that record, and every other call takes the
/// stored ID of the lease from it. So none can reach a lease of another namespace.
///
/// Threads: any.
public final class NamespaceLeases {
    /// Ends the record of a lease that was granted for one key or lock, and not to a client.
    private static final String IMPLICIT = " implicit";

    private final SpaceContext context;
    private final KeyCalls store;
    private final NamespaceGuard guard;
    private final SpaceLayout layout;
    private final LeaseIds ids;
    private final KeyUsage usage;
    private final Cleanup cleanup = new Cleanup();

    NamespaceLeases(
            SpaceContext context,
            NamespaceGuard guard,
            KeyTranslation translation,
            KeyUsage usage) {
        this.context = context;
        this.store = context.store();
        this.guard = guard;
        this.layout = translation.layout();
        this.ids = translation.leases();
        this.usage = usage;
    }

    /// The time to live in the value of a record.
    static long secondsIn(String record) {
        return Long.parseLong(record.replace(IMPLICIT, ""));
    }

    public LeaseGrantResponse grant(LeaseGrantRequest request, KeyCaller caller) {
        return grant(request, "", caller);
    }

    /// Grants a lease that [#release] revokes.
    public LeaseGrantResponse grantImplicit(long seconds, KeyCaller caller) {
        return grant(LeaseGrantRequest.newBuilder().setTTL(seconds).build(), IMPLICIT, caller);
    }

    /// Grants a lease like the one of a record, unless the namespace has that ID.
    void grantLike(String earlier, long id, KeyCaller caller) {
        if (guard.read(recordOf(id).build()).getKvsCount() == 0) {
            var request = LeaseGrantRequest.newBuilder().setID(id).setTTL(secondsIn(earlier));
            var _ = grant(request.build(), earlier.endsWith(IMPLICIT) ? IMPLICIT : "", caller);
        }
    }

    private LeaseGrantResponse grant(LeaseGrantRequest request, String mark, KeyCaller caller) {
        return guard.await(sender -> grant(request, mark, sender), caller.author());
    }

    public CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request, Sender sender) {
        return grant(request, "", sender);
    }

    /// The store grants the lease and writes its record, or does neither.
    private CompletableFuture<LeaseGrantResponse> grant(
            LeaseGrantRequest request, String mark, Sender sender) {
        long id =
                request.getID() != 0
                        ? request.getID()
                        : context.random().nextLong(1, LeaseIds.ORDERED);
        if (id == LeaseIds.NEVER_GRANTED) {
            throw KeyErrors.of(ErrorReason.LEASE_EXISTS);
        }
        var grant =
                RecordedGrant.newBuilder()
                        .setTtl(request.getTTL())
                        .addCompare(guard.unchanged(true, sender))
                        .setKey(layout.lease(id))
                        .setValue(ByteString.copyFromUtf8(request.getTTL() + mark));
        return ids.prepared(step ->
                        guard.run(step, List.of(), sender).thenApply(NamespaceGuard.Done::response))
                .thenCompose(known ->
                        sender.write(
                                SpacesGrpc.getGrantMethod(),
                                grant.setId(known.stored(id))
                                        .addCompare(known.unchanged())
                                        .build()))
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(KeyLimits.explain(failure, guard.name())))
                .thenCompose(granted -> {
                    usage.noteWrite();
                    if (granted.getID() == 0) {
                        ids.forget();
                        return NamespaceGuard.unmet();
                    }
                    return CompletableFuture.completedFuture(granted.toBuilder().setID(id).build());
                });
    }

    /// Revokes an implicit lease of which the client will not learn, so that its key does not block
    /// a lock. Its ID is random, so a late attempt can't hit another lease.
    public void abandon(long id) {
        cleanup.untilDone("revoke an abandoned lease", () -> store.revokeIfPresent(ids.stored(id)));
    }

    Cleanup cleanup() {
        return cleanup;
    }

    /// Renews an implicit lease, if it was granted for so many seconds.
    public boolean renewImplicit(long id, long seconds) {
        return id != 0
                && Operations.first(record(id))
                        .filter(each -> each.getValue().toStringUtf8().equals(seconds + IMPLICIT))
                        .filter(each -> renew(each) > 0)
                        .isPresent();
    }

    /// @return the revision of the store
    public long revoke(long id, KeyCaller caller) {
        return guard.await(sender -> revoke(id, sender), caller.author());
    }

    public CompletableFuture<Long> revoke(long id, Sender sender) {
        return record(id, sender)
                .thenCompose(found -> {
                    KeyValue owned =
                            Operations.first(found)
                                    .orElseThrow(() -> KeyErrors.of(ErrorReason.LEASE_NOT_FOUND));
                    return sender.write(
                            LeaseGrpc.getLeaseRevokeMethod(),
                            LeaseRevokeRequest.newBuilder().setID(owned.getLease()).build());
                })
                .thenApply(revoked -> {
                    usage.noteWrite();
                    return revoked.getHeader().getRevision();
                });
    }

    /// Revokes an implicit lease that no key has any more, so that a key which is renewed by new
    /// leases does not use up the quota. A failure leaves the lease to its expiry.
    public void release(long id) {
        if (id == 0) {
            return;
        }
        Cleanup.attempt(
                "release a lease",
                () ->
                        Operations.first(record(id))
                                .filter(each -> each.getValue().toStringUtf8().endsWith(IMPLICIT))
                                .filter(each -> timeToLive(each, true).getKeysCount() == 0)
                                .ifPresent(each -> store.revokeIfPresent(each.getLease())));
    }

    /// The time to live is 0 if the namespace has no such lease.
    public LeaseKeepAliveResponse keepAlive(long id) {
        RangeResponse record = record(id);
        return LeaseKeepAliveResponse.newBuilder()
                .setHeader(record.getHeader())
                .setID(id)
                .setTTL(Operations.first(record).map(this::renew).orElse(0L))
                .build();
    }

    private long renew(KeyValue record) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(record.getLease());
        return store.read(LeaseGrpc.getLeaseKeepAliveMethod(), request.build()).getTTL();
    }

    /// The time to live is -1 if the namespace has no such lease.
    public LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request) {
        RangeResponse record = record(request.getID());
        return Operations.first(record)
                .map(each -> timeToLive(each, request.getKeys()))
                .orElse(
                        LeaseTimeToLiveResponse.newBuilder()
                                .setHeader(record.getHeader())
                                .setTTL(-1))
                .setID(request.getID())
                .build();
    }

    private LeaseTimeToLiveResponse.Builder timeToLive(KeyValue record, boolean withKeys) {
        var request =
                LeaseTimeToLiveRequest.newBuilder().setID(record.getLease()).setKeys(withKeys);
        LeaseTimeToLiveResponse stored =
                store.read(LeaseGrpc.getLeaseTimeToLiveMethod(), request.build());
        return stored.toBuilder()
                .clearKeys()
                .addAllKeys(
                        stored.getKeysList().stream()
                                .filter(layout::isKey)
                                .map(layout::local)
                                .toList());
    }

    /// In the order in which they expire, as in etcd. Only the store's own list has that order.
    public LeaseLeasesResponse list() {
        RangeResponse records =
                guard.read(Operations.prefix(layout.leases()).setKeysOnly(true).build());
        var response = LeaseLeasesResponse.newBuilder().setHeader(records.getHeader());
        Set<Long> own = new HashSet<>();
        records.getKvsList().forEach(each -> own.add(layout.leaseOf(each.getKey())));
        if (!own.isEmpty()) {
            store
                    .read(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                    .getLeasesList()
                    .stream()
                    .map(each -> ids.local(each.getID()))
                    .filter(own::contains)
                    .forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
        }
        return response.build();
    }

    /// Holds while the namespace owns a lease, and the store knows it by that ID.
    Compare isOwned(long id, long stored) {
        return Operations.attachedTo(layout.lease(id), stored);
    }

    /// Translates the leases of one operation's puts. One that the namespace lacks becomes one that
    /// the store lacks, which fails only the branch that runs, as in etcd.
    LongUnaryOperator attachable() {
        Map<Long, Long> known = new HashMap<>();
        return local ->
                known.computeIfAbsent(
                        local,
                        id ->
                                Operations.first(record(id))
                                        .map(KeyValue::getLease)
                                        .orElse(LeaseIds.NEVER_GRANTED));
    }

    private RangeResponse record(long id) {
        return guard.await(sender -> record(id, sender), Author.NONE);
    }

    /// A record never changes, and the store refuses a lease that has ended. So only the lack of a
    /// record needs a round of the quorum.
    private CompletableFuture<RangeResponse> record(long id, Sender sender) {
        return read(recordOf(id).setSerializable(true), sender)
                .exceptionallyCompose(failure ->
                        NamespaceGuard.isUnmet(failure)
                                ? CompletableFuture.completedFuture(
                                        RangeResponse.getDefaultInstance())
                                : CompletableFuture.failedFuture(failure))
                .thenCompose(local ->
                        local.getKvsCount() > 0
                                ? CompletableFuture.completedFuture(local)
                                : read(recordOf(id), sender));
    }

    private CompletableFuture<RangeResponse> read(RangeRequest.Builder range, Sender sender) {
        return guard.run(Operations.of(range.build()), List.of(), sender)
                .thenApply(done -> done.response().getResponseRange());
    }

    private RangeRequest.Builder recordOf(long id) {
        return RangeRequest.newBuilder().setKey(layout.lease(id));
    }
}
