package io.leme.bench.compare;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Load;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/// Load of lease keep-alives. Each lease has its own stream, as with separate clients, and at most
/// one keep-alive in flight. A broken stream is not replaced: later requests on it fail.
final class KeepAliveLoad implements Load {
    private static final LeaseGrantRequest GRANT =
            LeaseGrantRequest.newBuilder().setTTL(3600).build();
    private static final Done NO_REQUEST = Done.of(() -> {}, _ -> {});

    private final List<Queue<LeaseStream>> idle = new ArrayList<>();

    /// Grants enough leases for `inFlight` keep-alives at the same time, and opens their streams.
    KeepAliveLoad(Connections connections, int inFlight, Closer closer) {
        // With fewer requests than connections, several of them may use the same one at a time.
        int each = Math.max(connections.size(), Math.ceilDiv(inFlight, connections.size()));
        for (int connection = 0; connection < connections.size(); connection++) {
            idle.add(new ConcurrentLinkedQueue<>());
            for (int i = 0; i < each; i++) {
                var stream = new LeaseStream(connections.get(connection), idle.getLast());
                idle.getLast().add(stream);
                closer.add("keep-alive stream", stream.requests::onCompleted);
            }
        }
    }

    @Override
    public int connectionCount() {
        return idle.size();
    }

    @Override
    public void start(int connection, long sequence, Done done) {
        LeaseStream stream = idle.get(connection).poll();
        if (stream == null) {
            done.failed(new IllegalStateException("no stream is left on this connection"));
            return;
        }
        stream.pending.set(done);
        stream.requests.onNext(stream.request);
    }

    private static final class LeaseStream implements StreamObserver<LeaseKeepAliveResponse> {
        private final AtomicReference<Done> pending = new AtomicReference<>(NO_REQUEST);
        private final Queue<LeaseStream> idleStreams;
        private final LeaseKeepAliveRequest request;
        private final StreamObserver<LeaseKeepAliveRequest> requests;

        LeaseStream(Channel channel, Queue<LeaseStream> idleStreams) {
            long lease = LeaseGrpc.newBlockingStub(channel).leaseGrant(GRANT).getID();
            this.idleStreams = idleStreams;
            this.request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
            this.requests = LeaseGrpc.newStub(channel).leaseKeepAlive(this);
        }

        @Override
        public void onNext(LeaseKeepAliveResponse answer) {
            Done done = pending.getAndSet(NO_REQUEST);
            idleStreams.add(this);
            if (answer.getTTL() > 0) {
                done.succeeded();
            } else {
                done.failed(new IllegalStateException("the lease is gone"));
            }
        }

        @Override
        public void onError(Throwable cause) {
            pending.getAndSet(NO_REQUEST).failed(cause);
        }

        @Override
        public void onCompleted() {
            onError(new IllegalStateException("the server ended a keep-alive stream"));
        }
    }
}
