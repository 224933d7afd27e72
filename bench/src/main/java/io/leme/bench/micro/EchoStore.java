package io.leme.bench.micro;

import io.grpc.Server;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.client.LemeClient;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A store in this process that keeps nothing. It accepts each guarded put, and sends it to its
/// only watcher as an overwrite. One thread writes.
final class EchoStore implements AutoCloseable {
    private final String name = InProcessServerBuilder.generateName();
    private final Server server;
    private final AtomicLong revision = new AtomicLong(1);
    private volatile @Nullable StreamObserver<WatchResponse> watcher;
    private volatile long watchId;

    EchoStore() throws IOException {
        server =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .addService(new Keys())
                        .addService(new Watches())
                        .addService(new Statuses())
                        .build()
                        .start();
    }

    LemeClient client() {
        return LemeClient.builder().endpoints("in-process:" + name).build();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private ResponseHeader header() {
        return ResponseHeader.newBuilder().setRevision(revision.get()).build();
    }

    private static <T> void answer(StreamObserver<T> observer, T response) {
        observer.onNext(response);
        observer.onCompleted();
    }

    private final class Keys extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            answer(observer, RangeResponse.newBuilder().setHeader(header()).build());
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
            var result =
                    ResponseOp.newBuilder()
                            .setResponseRange(RangeResponse.newBuilder().setHeader(header()));
            if (request.getSuccess(0).hasRequestPut()) {
                PutRequest put = request.getSuccess(0).getRequestPut();

                var kv =
                        KeyValue.newBuilder()
                                .setKey(put.getKey())
                                .setValue(put.getValue())
                                .setModRevision(revision.incrementAndGet());
                var event = Event.newBuilder().setKv(kv).setPrevKv(kv);
                Objects.requireNonNull(watcher)
                        .onNext(
                                WatchResponse.newBuilder()
                                        .setHeader(header())
                                        .setWatchId(watchId)
                                        .addEvents(event)
                                        .build());
                result.setResponsePut(PutResponse.newBuilder().setHeader(header()));
            }
            answer(
                    observer,
                    TxnResponse.newBuilder()
                            .setHeader(header())
                            .setSucceeded(true)
                            .addResponses(result)
                            .build());
        }
    }

    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<io.leme.wire.rpc.WatchRequest> watch(
                StreamObserver<WatchResponse> responses) {
            return new StreamObserver<>() {
                @Override
                public void onNext(io.leme.wire.rpc.WatchRequest request) {
                    if (request.hasCreateRequest()) {
                        watchId = request.getCreateRequest().getWatchId();
                        responses.onNext(
                                WatchResponse.newBuilder()
                                        .setHeader(header())
                                        .setWatchId(watchId)
                                        .setCreated(true)
                                        .build());
                        watcher = responses;
                    }
                }

                @Override
                public void onError(Throwable closed) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    private static final class Statuses extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
            answer(observer, StatusResponse.getDefaultInstance());
        }
    }
}
