package io.leme.bench.keys;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.leme.bench.keys.KeyClient.expect;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Loads;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/// etcd's API over gRPC.
record GrpcKeyClient(Connections connections, AtomicLong turn) implements KeyClient {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public void get(Tenant tenant, String key) {
        RangeResponse found = call(tenant, KVGrpc.getRangeMethod(), range(key).build());
        expect(found.getKvsCount() == 1, found);
    }

    @Override
    public void list(Tenant tenant, int limit) {
        var request = Loads.all(tenant.keys()).setLimit(limit).build();
        RangeResponse found = call(tenant, KVGrpc.getRangeMethod(), request);
        expect(found.getKvsCount() == limit, found);
    }

    @Override
    public void put(Tenant tenant, String key) {
        var _ = call(tenant, KVGrpc.getPutMethod(), put(key));
    }

    @Override
    public void delete(Tenant tenant, String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(key)).build();
        DeleteRangeResponse result = call(tenant, KVGrpc.getDeleteRangeMethod(), request);
        expect(result.getDeleted() == 1, result);
    }

    @Override
    public void transact(Tenant tenant, String key) {
        var txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(copyFromUtf8(key))
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(0);
        txn.addSuccessBuilder().setRequestPut(put(key));
        txn.addFailureBuilder().setRequestRange(range(key));
        TxnResponse result = call(tenant, KVGrpc.getTxnMethod(), txn.build());
        expect(result.getSucceeded(), result);
    }

    @Override
    public long grant(Tenant tenant) {
        var request = LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        return call(tenant, LeaseGrpc.getLeaseGrantMethod(), request).getID();
    }

    @Override
    public void renew(Tenant tenant, long lease) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        LeaseKeepAliveResponse result = call(tenant, LeaseGrpc.getLeaseKeepAliveMethod(), request);
        expect(result.getTTL() > 0, result);
    }

    @Override
    public void revoke(Tenant tenant, long lease) {
        var _ =
                call(
                        tenant,
                        LeaseGrpc.getLeaseRevokeMethod(),
                        LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    @Override
    public void lock(Tenant tenant, String name, long lease) {
        var request = LockRequest.newBuilder().setName(copyFromUtf8(name)).setLease(lease).build();
        ByteString key = call(tenant, LockGrpc.getLockMethod(), request).getKey();
        var _ =
                call(
                        tenant,
                        LockGrpc.getUnlockMethod(),
                        UnlockRequest.newBuilder().setKey(key).build());
    }

    @Override
    public OpenWatch watch(Tenant tenant, String key) throws InterruptedException {
        var messages = new LinkedBlockingQueue<Object>();
        var call = channel(tenant).newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(WatchResponse response) {
                        messages.add(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        messages.add(status);
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8(key));
        call.sendMessage(WatchRequest.newBuilder().setCreateRequest(create).build());
        Object first = KeyClient.next(messages);
        expect(
                first instanceof WatchResponse response
                        && response.getCreated()
                        && !response.getCanceled(),
                first);
        return new OpenWatch() {
            @Override
            public void awaitEvent() throws InterruptedException {
                Object next = KeyClient.next(messages);
                expect(
                        next instanceof WatchResponse response && response.getEventsCount() == 1,
                        next);
            }

            @Override
            public void close() {
                call.cancel("done", null);
            }
        };
    }

    private static RangeRequest.Builder range(String key) {
        return RangeRequest.newBuilder().setKey(copyFromUtf8(key));
    }

    private static PutRequest put(String key) {
        return PutRequest.newBuilder()
                .setKey(copyFromUtf8(key))
                .setValue(copyFromUtf8(VALUE))
                .build();
    }

    /// Puts the keys of a tenant from one number to before another, in one transaction.
    void fill(Tenant tenant, int from, int end) {
        var txn = TxnRequest.newBuilder();
        for (int i = from; i < end; i++) {
            txn.addSuccessBuilder().setRequestPut(put(tenant.keys().at(i).toStringUtf8()));
        }
        var _ = call(tenant, KVGrpc.getTxnMethod(), txn.build());
    }

    private <Q, R> R call(Tenant tenant, MethodDescriptor<Q, R> method, Q request) {
        return ClientCalls.blockingUnaryCall(
                channel(tenant), method, CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT), request);
    }

    private Channel channel(Tenant tenant) {
        var headers = new Metadata();
        if (!tenant.token().isEmpty()) {
            headers.put(AUTHORIZATION, "Bearer " + tenant.token());
        }
        return ClientInterceptors.intercept(
                connections.get(turn.getAndIncrement()),
                MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
