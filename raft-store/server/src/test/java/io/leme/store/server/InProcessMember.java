package io.leme.store.server;

import static io.leme.store.StoreCalls.putRequest;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.leme.fixtures.Eventually;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.consensus.Health.Part;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// A member in this process that a test starts and stops, beside others.
final class InProcessMember implements AutoCloseable {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    final String name;
    final Path directory;
    final int peerPort;
    final String peerUrl;
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private StoreServer server;
    private ManagedChannel channel;

    InProcessMember(Path parent, String name) {
        this(parent, name, ServerPorts.next());
    }

    InProcessMember(Path parent, String name, int peerPort) {
        this.peerPort = peerPort;
        this.peerUrl = "http://127.0.0.1:" + peerPort;
        this.name = name;
        this.directory = parent.resolve(name);
    }

    StoreSettings settings(String... more) {
        List<String> flags =
                new ArrayList<>(
                        List.of(
                                "--name=" + name,
                                "--data-dir=" + directory,
                                "--listen-client-urls=http://127.0.0.1:0",
                                "--advertise-client-urls=http://127.0.0.1:0",
                                "--listen-peer-urls=" + peerUrl,
                                "--initial-advertise-peer-urls=" + peerUrl));
        flags.addAll(List.of(more));
        return ((Request.Start) StoreSettings.parse(flags, Map.of())).settings();
    }

    /// Does not wait for a leader.
    InProcessMember start(String... flags) throws IOException {
        server = StoreServer.start(settings(flags), (reason, cause) -> halts.add(reason));
        String endpoint = server.openInProcess("test");
        channel = InProcessChannelBuilder.forName(endpoint.replace("in-process:", "")).build();
        return this;
    }

    void awaitReady() throws Exception {
        server.ready().get(2, TimeUnit.MINUTES);
    }

    void awaitRemoval() throws Exception {
        server.removed().get(2, TimeUnit.MINUTES);
        stop();
    }

    int clientPort() {
        return server.clientPort();
    }

    ManagedChannel channel() {
        return channel;
    }

    void put(String key) {
        var _ = whenAvailable(() -> KVGrpc.newBlockingStub(channel).put(putRequest(key, "")));
    }

    /// Writes a value of so many bytes, and returns the size of the one that is read back.
    int putAndGet(int bytes) {
        var key = ByteString.copyFromUtf8("large");
        var kv = KVGrpc.newBlockingStub(channel);
        var _ =
                kv.put(
                        PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(ByteString.copyFrom(new byte[bytes]))
                                .build());
        return kv.range(RangeRequest.newBuilder().setKey(key).build()).getKvs(0).getValue().size();
    }

    RangeResponse all() {
        var range = RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build();
        return whenAvailable(() -> KVGrpc.newBlockingStub(channel).range(range));
    }

    /// Repeats an idempotent call while the cluster is between two leaders, as clients do.
    static <T> T whenAvailable(Supplier<T> call) {
        return Eventually.poll(
                () -> "the cluster is available",
                () -> {
                    try {
                        return Optional.of(call.get());
                    } catch (StatusRuntimeException failure) {
                        if (failure.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                            throw failure;
                        }
                        return Optional.empty();
                    }
                });
    }

    ClusterGrpc.ClusterBlockingStub cluster() {
        return ClusterGrpc.newBlockingStub(channel);
    }

    List<Member> members() {
        return cluster().memberList(MemberListRequest.getDefaultInstance()).getMembersList();
    }

    /// Waits until the member has been sick for so many rounds, and has not halted.
    void awaitRounds(Part sick, int rounds) {
        var seen = new AtomicInteger();
        server.onVerdict(verdict -> seen.addAndGet(verdict.isSick(sick) ? 1 : 0));
        Eventually.eventually(name + " is sick", () -> seen.get() >= rounds || !halts.isEmpty());
        assertThat(halts).isEmpty();
    }

    /// Waits for a halt, and stops the member.
    void awaitHalt() {
        Eventually.eventually(name + " halts", () -> !halts.isEmpty());
        server.close();
        halts.clear();
        stop();
    }

    /// Stops the member, if it runs.
    void stop() {
        if (server != null) {
            channel.shutdownNow();
            server.close();
            server = null;
        }
        if (!halts.isEmpty()) {
            throw new AssertionError(name + " halted: " + halts);
        }
    }

    @Override
    public void close() {
        stop();
    }
}
