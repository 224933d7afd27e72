package io.leme.client.fake;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;

/// KV service that writes single keys. Transactions succeed and change nothing.
final class FakeKv extends KVGrpc.KVImplBase {
    private final FakeStore store;
    private final Faults faults;
    private final FakeProbes probes;

    FakeKv(FakeStore store, Faults faults, FakeProbes probes) {
        this.store = store;
        this.faults = faults;
        this.probes = probes;
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        if (probes.handle(request, client) || !faults.accept(client)) {
            return;
        }
        if (request.getRevision() > 0 && request.getRevision() < store.compacted()) {
            client.onError(
                    Status.OUT_OF_RANGE
                            .withDescription(
                                    "etcdserver: mvcc: required revision has been compacted")
                            .asRuntimeException());
            return;
        }
        RangeResponse.Builder found = RangeResponse.newBuilder().setHeader(store.header());
        List<KeyValue> all =
                store.range(
                        request.getKey().toStringUtf8(),
                        request.getRangeEnd().toStringUtf8(),
                        request.getRevision());
        all.stream()
                .limit(request.getLimit() == 0 ? all.size() : request.getLimit())
                .forEach(found::addKvs);
        found.setMore(found.getKvsCount() < all.size());
        faults.answer(client, found.setCount(all.size()).build());
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        if (faults.accept(client)) {
            store.put(request.getKey().toStringUtf8(), request.getValue().toStringUtf8());
            faults.answer(client, PutResponse.newBuilder().setHeader(store.header()).build());
        }
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
        if (faults.accept(client)) {
            store.delete(request.getKey().toStringUtf8());
            faults.answer(
                    client,
                    DeleteRangeResponse.newBuilder()
                            .setHeader(store.header())
                            .setDeleted(1)
                            .build());
        }
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
        if (faults.accept(client)) {
            faults.answer(
                    client,
                    TxnResponse.newBuilder().setHeader(store.header()).setSucceeded(true).build());
        }
    }
}
