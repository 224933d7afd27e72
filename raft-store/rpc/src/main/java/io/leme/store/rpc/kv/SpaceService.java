package io.leme.store.rpc.kv;

import io.grpc.stub.StreamObserver;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.SpaceCount;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.call.SpaceHeader;
import io.leme.store.rpc.convert.QuotaCost;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.KeyValueOperations;
import io.leme.store.service.LeaseOperations;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.space.Amounts;
import io.leme.wire.space.RecordedGrant;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceUsage;
import io.leme.wire.space.SpacesGrpc;
import java.util.concurrent.CompletableFuture;

/// Leme's Spaces service.
public final class SpaceService extends SpacesGrpc.SpacesImplBase {
    private final RequestChecks checks;
    private final KeyValueOperations keyValues;
    private final LeaseOperations leases;
    private final SpaceQuota quota;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;

    public SpaceService(
            RequestChecks checks,
            KeyValueOperations keyValues,
            LeaseOperations leases,
            SpaceQuota quota,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers) {
        this.checks = checks;
        this.keyValues = keyValues;
        this.leases = leases;
        this.quota = quota;
        this.callers = callers;
        this.headers = headers;
    }

    @Override
    public void grant(RecordedGrant request, StreamObserver<LeaseGrantResponse> observer) {
        TxnRequest txn = txnOf(request);
        try {
            quota.require(QuotaCost.LEASE_BYTES + QuotaCost.of(txn));
            checks.check(txn);
        } catch (StoreErrorException invalid) {
            observer.onError(Responder.error(invalid));
            return;
        }
        Responder.send(
                leases.grant(request.getId(), request.getTtl(), RequestConverter.txn(txn)),
                this::granted,
                observer);
    }

    /// The transaction that puts the record of a lease.
    public static TxnRequest txnOf(RecordedGrant grant) {
        var put =
                PutRequest.newBuilder()
                        .setKey(grant.getKey())
                        .setValue(grant.getValue())
                        .setLease(grant.getId());
        return TxnRequest.newBuilder()
                .addAllCompare(grant.getCompareList())
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build();
    }

    private LeaseGrantResponse granted(Result result) {
        var response = LeaseGrantResponse.newBuilder();
        return result instanceof Result.LeaseGranted(long revision, long id, long ttlSeconds)
                ? response.setHeader(headers.at(revision)).setID(id).setTTL(ttlSeconds).build()
                : response.setHeader(headers.at(((Result.TxnDone) result).revision())).build();
    }

    @Override
    public void usage(Space request, StreamObserver<SpaceUsage> observer) {
        Responder.send(
                CallerCredentials.asCaller(callers, caller -> count(request, caller)),
                count ->
                        SpaceUsage.newBuilder()
                                .setUsed(
                                        Amounts.newBuilder()
                                                .setKeys(count.used().keys())
                                                .setBytes(count.used().bytes())
                                                .setLeases(count.used().leases()))
                                .setLargestBytes(count.largestBytes())
                                .build(),
                observer);
    }

    private CompletableFuture<SpaceCount> count(Space space, Caller caller) {
        Bytes prefix = SpaceHeader.of(space).prefix();
        return keyValues.range(
                Range.of(KeyInterval.ofPrefix(prefix)),
                space.getSerializable(),
                caller,
                view -> SpaceCount.of(prefix, view.rows()));
    }
}
