package io.leme.store.rpc.service;

import static io.leme.store.rpc.call.CallerCredentials.asCaller;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.store.command.Result;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.QuotaCost;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.LeaseOperations;
import io.leme.store.service.maintenance.SpaceQuota;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrantResponse;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseLeasesResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseRevokeResponse;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import java.util.concurrent.CompletableFuture;

/// etcd's Lease service.
public final class LeaseService extends LeaseGrpc.LeaseImplBase {
    private final LeaseOperations leases;
    private final SpaceQuota quota;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;
    private final OpenStreams streams;

    public LeaseService(
            LeaseOperations leases,
            SpaceQuota quota,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            OpenStreams streams) {
        this.leases = leases;
        this.quota = quota;
        this.callers = callers;
        this.headers = headers;
        this.streams = streams;
    }

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
        try {
            quota.require(QuotaCost.LEASE_BYTES);
        } catch (StoreErrorException full) {
            observer.onError(Responder.error(full));
            return;
        }
        Responder.send(leases.grant(request.getID(), request.getTTL()), this::granted, observer);
    }

    @Override
    public void leaseRevoke(
            LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
        Responder.send(leases.revoke(request.getID()), this::revoked, observer);
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
            StreamObserver<LeaseKeepAliveResponse> observer) {
        LeaseKeepAliveStream stream =
                new LeaseKeepAliveStream(
                        this::renew,
                        headers::current,
                        (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer,
                        LeaseKeepAliveStream.AFTER_REORDER_DELAY);
        streams.add(stream);
        return stream;
    }

    /// The caller is identified for each request, as in etcd, because a stream may outlive a login.
    private CompletableFuture<Long> renew(long lease) {
        return asCaller(callers, caller -> leases.keepAlive(lease, caller));
    }

    @Override
    public void leaseTimeToLive(
            LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
        Responder.send(
                asCaller(
                        callers,
                        caller -> leases.timeToLive(request.getID(), request.getKeys(), caller)),
                state -> {
                    LeaseTimeToLiveResponse.Builder response =
                            LeaseTimeToLiveResponse.newBuilder()
                                    .setHeader(headers.current())
                                    .setID(request.getID())
                                    .setTTL(state.remainingSeconds())
                                    .setGrantedTTL(state.grantedSeconds());
                    state.keys()
                            .forEach(key -> response.addKeys(ResponseConverter.byteString(key)));
                    return response.build();
                },
                observer);
    }

    @Override
    public void leaseLeases(
            LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> observer) {
        Responder.send(
                asCaller(callers, leases::ids),
                ids -> {
                    LeaseLeasesResponse.Builder response =
                            LeaseLeasesResponse.newBuilder().setHeader(headers.current());
                    ids.forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
                    return response.build();
                },
                observer);
    }

    private LeaseGrantResponse granted(Result result) {
        var granted = (Result.LeaseGranted) result;
        return LeaseGrantResponse.newBuilder()
                .setHeader(headers.at(granted.revision()))
                .setID(granted.id())
                .setTTL(granted.ttlSeconds())
                .build();
    }

    private LeaseRevokeResponse revoked(Result result) {
        long revision = ((Result.LeaseRevoked) result).revision();
        return LeaseRevokeResponse.newBuilder().setHeader(headers.at(revision)).build();
    }
}
