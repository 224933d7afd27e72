package io.leme.bench.load;

import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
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
public final class KeepAliveLoad implements Load, AutoCloseable {
    private static final int TTL_SECONDS = 3600;

    private final List<Queue<LeaseStream>> idle = new ArrayList<>();
    private final List<LeaseStream> all = new ArrayList<>();

    private KeepAliveLoad() {}

    /// Grants enough leases for `inFlight` keep-alives at the same time, and opens their streams.
    public static KeepAliveLoad open(Connections connections, int inFlight) {
        KeepAliveLoad load = new KeepAliveLoad();
        int connectionCount = connections.size();
        // With fewer requests than connections, several of them may use the same one at a time.
        int perConnection =
                inFlight < connectionCount
                        ? inFlight
                        : (inFlight + connectionCount - 1) / connectionCount;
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
                load.all.add(stream);
            }
            load.idle.add(streams);
        }
        return load;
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
            requests =
                    ClientCalls.asyncBidiStreamingCall(
                            connections
                                    .get(connection)
                                    .newCall(
                                            LeaseGrpc.getLeaseKeepAliveMethod(),
                                            CallOptions.DEFAULT),
                            this);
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
