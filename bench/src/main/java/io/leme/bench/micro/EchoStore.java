package io.leme.bench.micro;

import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.bench.ceiling.CeilingMain;
import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A store in this process that keeps nothing. It accepts each guarded put, and sends it to its
/// only watcher as an overwrite. One thread writes.
final class EchoStore extends CeilingMain.EmptyKv
        implements MaintenanceGrpc.AsyncService, WatchGrpc.AsyncService {
    private final AtomicLong revision = new AtomicLong(1);
    private volatile @Nullable StreamObserver<WatchResponse> watcher;
    private volatile long watchId;

    /// Starts a store, and returns its client.
    static LemeClient start(Closer closer) throws IOException {
        var store = new EchoStore();
        String name = InProcessServerBuilder.generateName();
        var server = InProcessServerBuilder.forName(name).directExecutor().addService(store);
        server.addService(WatchGrpc.bindService(store))
                .addService(MaintenanceGrpc.bindService(store));
        closer.add("store", server.build().start()::shutdownNow);
        return closer.add(LemeClient.builder().endpoints("in-process:" + name).build());
    }

    @Override
    protected ResponseHeader header() {
        return ResponseHeader.newBuilder().setRevision(revision.get()).build();
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        var answer = TxnResponse.newBuilder().setSucceeded(true);
        if (request.getSuccess(0).hasRequestPut()) {
            PutRequest put = request.getSuccess(0).getRequestPut();
            var kv = KeyValue.newBuilder().setKey(put.getKey()).setValue(put.getValue());
            kv.setModRevision(revision.incrementAndGet());
            var changes = toWatcher();
            changes.addEventsBuilder().setKv(kv).setPrevKv(kv);
            Objects.requireNonNull(watcher).onNext(changes.build());
            answer.addResponsesBuilder().getResponsePutBuilder().setHeader(header());
        } else {
            answer.addResponsesBuilder().getResponseRangeBuilder().setHeader(header());
        }
        answer(observer, answer.setHeader(header()).build());
    }

    private WatchResponse.Builder toWatcher() {
        return WatchResponse.newBuilder().setHeader(header()).setWatchId(watchId);
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
        return new StreamObserver<>() {
            @Override
            public void onNext(WatchRequest request) {
                if (request.hasCreateRequest()) {
                    watchId = request.getCreateRequest().getWatchId();
                    responses.onNext(toWatcher().setCreated(true).build());
                    watcher = responses;
                }
            }

            @Override
            public void onError(Throwable closed) {}

            @Override
            public void onCompleted() {}
        };
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
        answer(observer, StatusResponse.getDefaultInstance());
    }
}
