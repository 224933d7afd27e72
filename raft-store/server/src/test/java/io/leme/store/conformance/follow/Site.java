package io.leme.store.conformance.follow;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.fixtures.Eventually.eventually;
import static io.leme.store.StoreCalls.putRequest;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.leme.store.StoreServer;
import io.leme.store.config.StoreSettings;
import io.leme.store.conformance.process.Transport;
import io.leme.store.conformance.process.WireClient;
import io.leme.store.conformance.process.WireStream;
import io.leme.store.follow.PromoteCommand;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.testbed.cluster.MemberAddress;
import io.leme.testbed.cluster.ServerProcess;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseKeepAliveResponse;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// A single member on fixed ports, and a client of it. It is a Leme in this process, or an etcd.
final class Site implements AutoCloseable {
    /// The property that names an etcd 3.5 to 3.7, to be the source in place of a Leme.
    static final String ETCD = "leme.follow.etcd";

    static final ByteString ALL = bytes("\0");

    final Path directory;
    final MemberAddress address = MemberAddress.free("default", "http");
    final int port = address.clientUrl().getPort();
    final String url = address.clientUrl().toString();
    final String peerUrl = address.peerUrl().toString();

    /// Sent with each unary call, unless it is empty.
    String token = "";

    private final String program;
    private final List<String> halts = new CopyOnWriteArrayList<>();
    private WireClient client;
    private StoreServer server;
    private ServerProcess etcd;

    /// @param program of etcd; empty for a Leme
    Site(Path directory, String program) {
        this.directory = directory;
        this.program = program;
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /// Starts or restarts it. A standby has a copy when this returns.
    Site start(String... more) throws Exception {
        launch(more);
        if (server != null) {
            CompletableFuture.allOf(server.ready(), server.copied()).get(2, TimeUnit.MINUTES);
        }
        return this;
    }

    /// Does not wait for a Leme to be ready.
    Site launch(String... more) throws Exception {
        close();
        var flags = new ArrayList<>(address.identityFlags(List.of(address), directory));
        flags.addAll(address.listenerFlags());
        flags.add("--bcrypt-cost=4");
        flags.addAll(List.of(more));
        client =
                new WireClient(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        new Transport.Plaintext());
        if (program.isEmpty()) {
            var request = (StoreSettings.Request.Start) StoreSettings.parse(flags, Map.of());
            server =
                    StoreServer.start(
                            request.settings(), (reason, cause) -> halts.add(reason + cause));
        } else {
            flags.addAll(0, List.of(program, "--heartbeat-interval=20", "--election-timeout=200"));
            etcd = ServerProcess.start(flags, Path.of(directory + ".log"));
            client.settle(KVGrpc.getRangeMethod(), RangeRequest.newBuilder().setKey(ALL).build());
        }
        return this;
    }

    <Q, A> CallOutcome<A> call(MethodDescriptor<Q, A> method, Q request) {
        return token.isEmpty()
                ? client.call(method, request)
                : client.callAs(token, method, request);
    }

    CallOutcome<PutResponse> tryPut(String key, String value, long lease) {
        return call(KVGrpc.getPutMethod(), putRequest(key, value, lease));
    }

    long put(String key, String value) {
        return tryPut(key, value, 0).orFail().getHeader().getRevision();
    }

    CallOutcome<RangeResponse> range(long revision, boolean serializable) {
        return call(
                KVGrpc.getRangeMethod(),
                RangeRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setRevision(revision)
                        .setSerializable(serializable)
                        .build());
    }

    /// Read linearizably.
    List<KeyValue> keys() {
        return WireClient.settled(() -> range(0, false)).orFail().getKvsList();
    }

    void compact(long revision) {
        call(
                        KVGrpc.getCompactMethod(),
                        CompactionRequest.newBuilder()
                                .setRevision(revision)
                                .setPhysical(true)
                                .build())
                .orFail();
    }

    long grant(long ttlSeconds) {
        return call(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build())
                .orFail()
                .getID();
    }

    CallOutcome<LeaseKeepAliveResponse> renew(long lease) {
        return call(
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    }

    List<AlarmMember> alarms() {
        return call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance())
                .orFail()
                .getAlarmsList();
    }

    void alarm(AlarmRequest.AlarmAction action, long member) {
        call(
                        MaintenanceGrpc.getAlarmMethod(),
                        AlarmRequest.newBuilder()
                                .setAction(action)
                                .setAlarm(AlarmType.CORRUPT)
                                .setMemberID(member)
                                .build())
                .orFail();
    }

    /// Of all keys, from now on.
    WireStream<WatchRequest, WatchResponse> watch() {
        var stream = client.open(WatchGrpc.getWatchMethod());
        stream.send(
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(ALL).setRangeEnd(ALL))
                        .build());
        eventually(() -> stream.size() > 0);
        return stream;
    }

    FollowStatus status() {
        return call(FollowGrpc.getStatusMethod(), FollowStatusRequest.getDefaultInstance())
                .orFail();
    }

    PromoteCommand command(OutputStream output) throws IOException {
        var member =
                new SnapshotDownload.Member(
                        URI.create(url), Optional.empty(), Optional.empty(), Optional.empty());
        return new PromoteCommand(List.of(member), new PrintStream(output, true, UTF_8));
    }

    /// Returns what the command prints.
    String promote(long revisionBump) throws IOException {
        var output = new ByteArrayOutputStream();
        try (var command = command(output)) {
            assertThat(command.promote(revisionBump, false, () -> true)).isTrue();
        }
        return output.toString(UTF_8);
    }

    void acceptSource() throws IOException {
        try (var command = command(OutputStream.nullOutputStream())) {
            assertThat(command.acceptSource(() -> true)).isTrue();
        }
    }

    void awaitProblem(String text) {
        assertEventually(() -> assertThat(status().getProblem()).contains(text));
    }

    /// Read serializably.
    List<KeyValue> copy() {
        return range(0, true).orFail().getKvsList();
    }

    void abort() throws IOException {
        try (var command = command(OutputStream.nullOutputStream())) {
            command.abort();
        }
    }

    /// Stops it, if it runs.
    @Override
    public void close() throws InterruptedException {
        if (client != null) {
            client.close();
        }
        if (server != null) {
            server.close();
            server = null;
        }
        if (etcd != null) {
            etcd.kill();
        }
        assertThat(halts).isEmpty();
    }
}
