package io.leme.client.fake;

import static io.leme.fixtures.Eventually.assertEventually;

import io.grpc.Attributes;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCredentials;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// One member of a fake cluster, which listens on loopback, or serves this JVM without a network.
public final class FakeEtcd implements AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 64 << 20;

    private final FakeStore store;
    private final ServerCredentials credentials;

    /// Empty on loopback.
    private final String inProcessName;

    private final Faults faults = new Faults();
    private final FakeProbes probes = new FakeProbes();
    private final FakeWatch watch;
    private final FakeLease lease;
    private final AtomicInteger connections = new AtomicInteger();
    private final List<String> passwords = new CopyOnWriteArrayList<>();
    private Server server;
    private int port;
    private volatile long clusterId = 1;

    private FakeEtcd(FakeStore store, ServerCredentials credentials, String inProcessName) {
        this.store = store;
        this.credentials = credentials;
        this.inProcessName = inProcessName;
        this.watch = new FakeWatch(store);
        this.lease = new FakeLease(store, faults);
    }

    public static FakeEtcd start(FakeStore store) throws IOException {
        return startSecure(store, InsecureServerCredentials.create());
    }

    public static FakeEtcd startSecure(FakeStore store, ServerCredentials credentials)
            throws IOException {
        FakeEtcd etcd = new FakeEtcd(store, credentials, "");
        etcd.start();
        return etcd;
    }

    public static FakeEtcd startInProcess(FakeStore store) throws IOException {
        String name = UUID.randomUUID().toString();
        FakeEtcd etcd = new FakeEtcd(store, InsecureServerCredentials.create(), name);
        etcd.start();
        return etcd;
    }

    /// Starts the member, after a stop on the same port. Waits if that port is taken, since an
    /// outgoing connection may have been assigned it, even one of a client that tries to reach this
    /// server.
    public void start() throws IOException {
        if (port == 0) {
            server = build().start();
            port = server.getPort();
            return;
        }
        assertEventually(() -> {
            try {
                server = build().start();
            } catch (IOException taken) {
                throw new AssertionError("the port is taken", taken);
            }
        });
    }

    private Server build() {
        return builder()
                .addService(new FakeKv(store, faults, probes))
                .addService(new FakeAuth(faults, passwords))
                .addService(new MemberListService())
                .addService(watch)
                .addService(lease)
                .addService(new FakeMaintenance(store, faults))
                .addTransportFilter(
                        new ServerTransportFilter() {
                            @Override
                            public Attributes transportReady(Attributes transport) {
                                connections.incrementAndGet();
                                return transport;
                            }
                        })
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
    }

    private ServerBuilder<?> builder() {
        return inProcessName.isEmpty()
                ? NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), credentials)
                : InProcessServerBuilder.forName(inProcessName);
    }

    /// Closes all connections and refuses new ones.
    public void kill() throws InterruptedException {
        server.shutdownNow();
        server.awaitTermination();
        watch.forgetStreams();
    }

    /// Comes back on its port as a member of this cluster; with 0, it refuses to name one.
    public void restartIn(long cluster) throws IOException, InterruptedException {
        kill();
        clusterId = cluster;
        start();
    }

    public String endpoint() {
        return inProcessName.isEmpty() ? "http://127.0.0.1:" + port : "in-process:" + inProcessName;
    }

    public int acceptedConnections() {
        return connections.get();
    }

    /// The passwords of all logins so far.
    public List<String> passwords() {
        return List.copyOf(passwords);
    }

    public Faults faults() {
        return faults;
    }

    public FakeProbes probes() {
        return probes;
    }

    public FakeWatch watch() {
        return watch;
    }

    public FakeLease lease() {
        return lease;
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }

    private final class MemberListService extends ClusterGrpc.ClusterImplBase {
        @Override
        public void memberList(
                MemberListRequest request, StreamObserver<MemberListResponse> client) {
            if (clusterId == 0) {
                client.onError(Status.PERMISSION_DENIED.asRuntimeException());
                return;
            }
            client.onNext(
                    MemberListResponse.newBuilder()
                            .setHeader(store.header().toBuilder().setClusterId(clusterId))
                            .build());
            client.onCompleted();
        }
    }
}
