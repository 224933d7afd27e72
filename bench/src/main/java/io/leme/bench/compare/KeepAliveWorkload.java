package io.leme.bench.compare;

import io.grpc.stub.StreamObserver;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Load of lease keep-alives. Each lease has its own stream, as with separate clients, and at most
/// one keep-alive in flight. A broken stream is not replaced: later requests on it fail.
public final class KeepAliveWorkload implements Workload, Load {
    private static final int TTL_SECONDS = 3600;

    private final Connections connections;
    private final int inFlight;
    private final List<Queue<LeaseStream>> idle = new ArrayList<>();
    private final List<LeaseStream> all = new ArrayList<>();

    KeepAliveWorkload(Connections connections, int inFlight) {
        this.connections = connections;
        this.inFlight = inFlight;
    }

    /// Grants enough leases for `inFlight` keep-alives at the same time, and opens their streams.
    @Override
    public void prepare() {
        int connectionCount = connections.size();
        // With fewer requests than connections, several of them may use the same one at a time.
        int perConnection =
                inFlight < connectionCount ? inFlight : Math.ceilDiv(inFlight, connectionCount);
        for (int connection = 0; connection < connectionCount; connection++) {
            Queue<LeaseStream> streams = new ConcurrentLinkedQueue<>();
            LeaseGrpc.LeaseBlockingStub leases =
                    LeaseGrpc.newBlockingStub(connections.get(connection));
            for (int i = 0; i < perConnection; i++) {
                LeaseGrantRequest grant =
                        LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
                LeaseStream stream = new LeaseStream(leases.leaseGrant(grant).getID(), streams);
                stream.open(connections, connection);
                streams.add(stream);
                all.add(stream);
            }
            idle.add(streams);
        }
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        return RunResult.of(new LoadDriver(this, pace, phases).run(meter));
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
        stream.send(done);
    }

    @Override
    public void close() {
        all.forEach(LeaseStream::end);
    }

    private static final class LeaseStream implements StreamObserver<LeaseKeepAliveResponse> {
        private static final Done NO_REQUEST = Done.of(() -> {}, _ -> {});

        private final LeaseKeepAliveRequest request;
        private final Queue<LeaseStream> idleStreams;
        private @Nullable StreamObserver<LeaseKeepAliveRequest> requests;
        private volatile Done pending = NO_REQUEST;

        LeaseStream(long lease, Queue<LeaseStream> idleStreams) {
            this.request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
            this.idleStreams = idleStreams;
        }

        void open(Connections connections, int connection) {
            requests = LeaseGrpc.newStub(connections.get(connection)).leaseKeepAlive(this);
        }

        void send(Done done) {
            pending = done;
            Objects.requireNonNull(requests).onNext(request);
        }

        void end() {
            if (requests != null) {
                requests.onCompleted();
            }
        }

        @Override
        public void onNext(LeaseKeepAliveResponse answer) {
            Done done = pending;
            pending = NO_REQUEST;
            idleStreams.add(this);
            if (answer.getTTL() > 0) {
                done.succeeded();
            } else {
                done.failed(new IllegalStateException("the lease is gone"));
            }
        }

        @Override
        public void onError(Throwable cause) {
            Done done = pending;
            pending = NO_REQUEST;
            done.failed(cause);
        }

        @Override
        public void onCompleted() {
            onError(new IllegalStateException("the server ended a keep-alive stream"));
        }
    }
}
