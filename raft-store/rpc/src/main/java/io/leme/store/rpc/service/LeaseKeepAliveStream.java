package io.leme.store.rpc.service;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.RequireLeaderInterceptor;
import io.leme.store.rpc.call.Responder;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// One client's stream of lease renewals. An error ends the stream.
///
/// Further requests are read while a renewal waits, because the response for an unknown or expired
/// lease waits for the log to be applied, and the other leases of the client must not expire
/// meanwhile. Responses have the order of their requests, as in etcd, unless one is late. No
/// further request is read while the client does not read the responses.
///
/// Threads: requests arrive on the event loop, renewals end on other threads. gRPC's observer is
/// not thread-safe, so the lock guards it.
final class LeaseKeepAliveStream
        implements StreamObserver<LeaseKeepAliveRequest>, OpenStreams.Stream {
    static final int MAX_PENDING = 256;

    /// Runs a task when a response has waited long enough for those before it.
    static final Executor AFTER_REORDER_DELAY =
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

    private final LongFunction<CompletableFuture<Long>> renewal;
    private final Supplier<ResponseHeader> header;
    private final ServerCallStreamObserver<LeaseKeepAliveResponse> observer;
    private final Executor afterReorderDelay;
    private final boolean requiresLeader;
    private final Queue<CompletableFuture<LeaseKeepAliveResponse>> pending = new ArrayDeque<>(1);
    private boolean requested = true;
    private boolean overtakingScheduled;
    private boolean halfClosed;
    private boolean ended;

    /// @param renewal renews a lease and returns its TTL in seconds
    LeaseKeepAliveStream(
            LongFunction<CompletableFuture<Long>> renewal,
            Supplier<ResponseHeader> header,
            ServerCallStreamObserver<LeaseKeepAliveResponse> observer,
            Executor afterReorderDelay) {
        this.renewal = renewal;
        this.header = header;
        this.observer = observer;
        this.afterReorderDelay = afterReorderDelay;
        this.requiresLeader = RequireLeaderInterceptor.appliesToCurrentCall();
        observer.disableAutoRequest();
        observer.setOnCancelHandler(this::cancelled);
        observer.setOnReadyHandler(this::requestNext);
        observer.request(1);
    }

    /// The header is created before the renewal, as in etcd, so its revision may be old.
    @Override
    public void onNext(LeaseKeepAliveRequest request) {
        var builder =
                LeaseKeepAliveResponse.newBuilder().setHeader(header.get()).setID(request.getID());
        CompletableFuture<LeaseKeepAliveResponse> response =
                renewal.apply(request.getID()).thenApply(ttl -> builder.setTTL(ttl).build());
        synchronized (this) {
            pending.add(response);
        }
        var _ = response.whenComplete((_, _) -> sendInOrder());
        synchronized (this) {
            requested = false;
            requestNext();
        }
    }

    @Override
    public void onError(Throwable failure) {
        cancelled();
    }

    /// The client sends no more requests, and still gets the responses that it waits for.
    @Override
    public synchronized void onCompleted() {
        halfClosed = true;
        proceed();
    }

    @Override
    public synchronized boolean isOpen() {
        return !ended;
    }

    @Override
    public boolean requiresLeader() {
        return requiresLeader;
    }

    @Override
    public synchronized void end(Status status) {
        if (!ended) {
            ended = true;
            observer.onError(status.asException());
        }
    }

    private synchronized void sendInOrder() {
        while (!pending.isEmpty() && pending.element().isDone()) {
            send(pending.remove());
        }
        if (!overtakingScheduled && pending.stream().anyMatch(CompletableFuture::isDone)) {
            overtakingScheduled = true;
            afterReorderDelay.execute(this::overtake);
        }
        proceed();
    }

    /// Sends the responses that wait behind a late one.
    private synchronized void overtake() {
        overtakingScheduled = false;
        List<CompletableFuture<LeaseKeepAliveResponse>> ready = new ArrayList<>();
        pending.removeIf(response -> response.isDone() && ready.add(response));
        ready.forEach(this::send);
        proceed();
    }

    private void send(CompletableFuture<LeaseKeepAliveResponse> response) {
        if (response.isCompletedExceptionally()) {
            end(Responder.status(response.exceptionNow()));
        } else if (!ended) {
            observer.onNext(response.resultNow());
        }
    }

    private void proceed() {
        requestNext();
        if (halfClosed && pending.isEmpty() && !ended) {
            ended = true;
            observer.onCompleted();
        }
    }

    private synchronized void requestNext() {
        if (!requested && !ended && pending.size() < MAX_PENDING && observer.isReady()) {
            requested = true;
            observer.request(1);
        }
    }

    private synchronized void cancelled() {
        ended = true;
    }
}
