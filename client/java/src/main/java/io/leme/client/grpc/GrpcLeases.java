package io.leme.client.grpc;

import io.leme.client.grpc.channel.StoreExceptions;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.grpc.stream.KeepAliveStream;
import io.leme.client.lease.LeaseGrant;
import io.leme.client.lease.LeaseKeepAlive;
import io.leme.client.lease.LeaseListener;
import io.leme.client.lease.LeaseTimeToLive;
import io.leme.client.lease.Leases;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Implements [Leases] on etcd's Lease service.
public record GrpcLeases(UnaryCalls calls, KeepAliveStream keepAlives)
        implements Leases, AutoCloseable {

    @Override
    public CompletableFuture<LeaseGrant> grantAsync(long ttlSeconds, long id) {
        return calls.write(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).setID(id).build(),
                answer -> new LeaseGrant(answer.getID(), answer.getTTL()));
    }

    @Override
    public CompletableFuture<Long> revokeAsync(long id) {
        return calls.write(
                LeaseGrpc.getLeaseRevokeMethod(),
                LeaseRevokeRequest.newBuilder().setID(id).build(),
                answer -> answer.getHeader().getRevision());
    }

    @Override
    public CompletableFuture<LeaseTimeToLive> timeToLiveAsync(long id, boolean keys) {
        return calls.read(
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build(),
                GrpcLeases::timeToLive);
    }

    @Override
    public CompletableFuture<List<Long>> leasesAsync() {
        return calls.read(
                LeaseGrpc.getLeaseLeasesMethod(),
                LeaseLeasesRequest.getDefaultInstance(),
                answer -> answer.getLeasesList().stream().map(LeaseStatus::getID).toList());
    }

    /// Sends a keep-alive as a unary call, which is possible because its stream carries one request
    /// and one response.
    @Override
    public CompletableFuture<Long> keepAliveOnceAsync(long id) {
        return calls.read(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                GrpcLeases::renewedSeconds);
    }

    @Override
    public LeaseKeepAlive keepAlive(long id, LeaseListener listener) {
        return keepAlives.keepAlive(id, listener);
    }

    @Override
    public void close() {
        keepAlives.close();
    }

    private static long renewedSeconds(LeaseKeepAliveResponse answer) {
        if (answer.getTTL() <= 0) {
            throw StoreExceptions.leaseNotFound();
        }
        return answer.getTTL();
    }

    private static LeaseTimeToLive timeToLive(LeaseTimeToLiveResponse wire) {
        return new LeaseTimeToLive(
                wire.getID(),
                wire.getTTL(),
                wire.getGrantedTTL(),
                wire.getKeysList().stream().map(ByteStringConverter::fromWire).toList());
    }
}
