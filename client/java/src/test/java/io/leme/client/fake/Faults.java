package io.leme.client.fake;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.atomic.AtomicInteger;

/// Faults of a fake etcd, all off by default, and counters of its requests.
public final class Faults {
    private final AtomicInteger unavailable = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger cancelled = new AtomicInteger();
    private volatile Status unavailableAs = Status.UNAVAILABLE;
    private volatile boolean responsesAreLost;
    private volatile boolean neverResponds;

    /// Rejects the next requests as unavailable, without running them.
    public void unavailable(int times, String text) {
        refuse(times, Status.UNAVAILABLE.withDescription(text));
    }

    /// Rejects the next requests, without running them.
    public void refuse(int times, Status status) {
        unavailableAs = status;
        unavailable.set(times);
    }

    /// Runs requests, but then fails them as unavailable.
    public void loseResponses(boolean lose) {
        responsesAreLost = lose;
    }

    /// Neither runs nor answers requests.
    public void neverRespond(boolean enabled) {
        neverResponds = enabled;
    }

    /// The number of unary requests so far.
    public int requestCount() {
        return requests.get();
    }

    /// The number of unanswered requests that the client has cancelled.
    public int cancelledCount() {
        return cancelled.get();
    }

    /// Whether to run a request that has just arrived.
    boolean accept(StreamObserver<?> client) {
        requests.incrementAndGet();
        if (neverResponds) {
            ((io.grpc.stub.ServerCallStreamObserver<?>) client)
                    .setOnCancelHandler(cancelled::incrementAndGet);
            return false;
        }
        if (unavailable.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            client.onError(unavailableAs.asRuntimeException());
            return false;
        }
        return true;
    }

    <A> void answer(StreamObserver<A> client, A answer) {
        if (responsesAreLost) {
            client.onError(
                    Status.UNAVAILABLE
                            .withDescription("etcdserver: request timed out")
                            .asRuntimeException());
            return;
        }
        client.onNext(answer);
        client.onCompleted();
    }
}
