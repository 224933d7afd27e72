package io.leme.testbed.cluster;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmResponse;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One member of a [LocalCluster]. Each call to it has a deadline, and no second attempt.
public final class LocalMember extends LocalServer implements AutoCloseable {
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(etcdctl|etcdutl|leme) (member|snapshot) [a-z]+"
                            + "|--force-new-cluster|--initial-cluster-state[ =]existing");
    private static final int LAST_MESSAGE_LINES = 3;
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration READY_DEADLINE = Duration.ofSeconds(1);
    private static final Duration STATUS_DEADLINE = Duration.ofMillis(200);
    private static final Duration ETCDCTL_DEADLINE = Duration.ofSeconds(5);
    private static final Duration DOWNLOAD_DEADLINE = Duration.ofSeconds(10);

    private final LocalClusterSettings settings;
    private final MemberAddress address;
    private final Optional<LinkProxy> peerProxy;
    private final Optional<DiskImage> disk;
    private final Optional<ShiftedClock> clock;
    private final Connections connection;
    private final GrpcEndpoint endpoint;
    private volatile ServerProgram program;
    private volatile List<String> flags = List.of();
    private volatile long id;

    /// Members differ in their file systems, and every second one has the earlier release.
    ///
    /// @param number among all members that the cluster has had
    LocalMember(LocalClusterSettings settings, Path home, int number, Optional<Target.Tls> tls)
            throws IOException {
        super(Files.createDirectories(home));
        this.settings = settings;
        peerProxy =
                settings.network().hasProxies() ? Optional.of(new LinkProxy()) : Optional.empty();
        var own = MemberAddress.free(name(), tls.isPresent() ? "https" : "http");
        address = peerProxy.map(proxy -> own.behind(proxy.port())).orElse(own);
        program = settings.store().earlier().filter(_ -> number % 2 == 1).orElse(settings.store());
        clock =
                settings.fakeClocks()
                        ? Optional.of(new ShiftedClock(beside(".clock")))
                        : Optional.empty();
        disk =
                settings.diskImages()
                        ? Optional.of(DiskImage.mountForMember(home, number))
                        : Optional.empty();
        connection = Connections.open(new Target(List.of(address.clientUrl()), tls), 1);
        endpoint = new GrpcEndpoint(name(), connection);
    }

    public MemberAddress address() {
        return address;
    }

    /// The id in the cluster; 0 before it is known.
    public long id() {
        return id;
    }

    public void setId(long id) {
        this.id = id;
    }

    public Path dataDirectory() {
        return file("data");
    }

    /// The folder of its Raft log.
    public Path logDirectory() {
        return dataDirectory().resolve(program.isEtcd() ? "member/wal" : "raft");
    }

    public Path stateDirectory() {
        return dataDirectory().resolve(program.isEtcd() ? "member/snap" : "state");
    }

    public DiskImage disk() {
        return disk.orElseThrow();
    }

    public ShiftedClock clock() {
        return clock.orElseThrow();
    }

    public LinkProxy peerProxy() {
        return peerProxy.orElseThrow();
    }

    public GrpcEndpoint endpoint() {
        return endpoint;
    }

    /// Sets the flags that its cluster gives to all later starts.
    void setFlags(List<String> flags) {
        this.flags = List.copyOf(flags);
    }

    public ServerProgram program() {
        return program;
    }

    /// Sets the program of all later starts.
    public void setProgram(ServerProgram program) {
        this.program = program;
    }

    @Override
    protected List<String> command() throws IOException {
        // RocksDB for Java extracts its library there, because a killed process does not delete it.
        var command =
                new ArrayList<>(
                        List.of(
                                "env",
                                "ROCKSDB_SHAREDLIB_DIR="
                                        + Files.createDirectories(beside(".lib"))));
        if (settings.network() == Network.FAULTY) {
            // Not a flag, because etcd and earlier releases would refuse it.
            command.add("ETCD_MAX_REPAIRS=1000");
        }
        clock.ifPresent(fake -> command.addAll(fake.environment()));
        Stream.of(program.command(), flags, program.lastFlags()).forEach(command::addAll);
        return command;
    }

    /// Waits until the member answers a linearizable read, from which it takes the member's id.
    public void awaitReady() throws IOException, InterruptedException {
        // Connects only to an open port, because gRPC retries a refused connection after a second.
        process()
                .awaitReady(
                        program.name(),
                        Polling.FAST,
                        () -> ServerPorts.acceptsConnections(address.clientUrl()));
        process()
                .awaitReady(
                        program.name(),
                        Polling.FAST,
                        () -> {
                            Optional<RangeResponse> read = read(false, READY_DEADLINE).value();
                            read.ifPresent(response -> id = response.getHeader().getMemberId());
                            return read.isPresent();
                        });
    }

    /// The command that the last lines of the log tell an operator to run.
    public Optional<String> namedCommand() {
        return process().logTail().lines().toList().reversed().stream()
                .limit(LAST_MESSAGE_LINES)
                .flatMap(line -> COMMAND.matcher(line).results())
                .map(MatchResult::group)
                .findFirst();
    }

    public <Q, R> CallOutcome<R> call(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, DEADLINE);
    }

    public <Q, R> CallOutcome<R> call(MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        return endpoint.call(method, request, deadline);
    }

    /// A read of one key that nobody writes.
    public CallOutcome<RangeResponse> read(boolean serializable) {
        return read(serializable, DEADLINE);
    }

    private CallOutcome<RangeResponse> read(boolean serializable, Duration deadline) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health"));
        return call(
                KVGrpc.getRangeMethod(), request.setSerializable(serializable).build(), deadline);
    }

    public Optional<StatusResponse> status() {
        var request = StatusRequest.getDefaultInstance();
        return call(MaintenanceGrpc.getStatusMethod(), request, STATUS_DEADLINE).value();
    }

    public CallOutcome<PutResponse> put(String key, ByteString value) {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(value);
        return call(KVGrpc.getPutMethod(), request.build());
    }

    /// Asks this member, which has to lead, to hand over.
    public CallOutcome<?> moveLeaderTo(LocalMember next) {
        var request = MoveLeaderRequest.newBuilder().setTargetID(next.id).build();
        return call(MaintenanceGrpc.getMoveLeaderMethod(), request, ETCDCTL_DEADLINE);
    }

    /// Makes the member read its whole history up to a revision, or 0 for the latest.
    public CallOutcome<HashKVResponse> hash(long revision) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return call(MaintenanceGrpc.getHashKVMethod(), request);
    }

    /// The sum of the series of a metric; empty if the member has none or does not answer.
    public OptionalDouble metric(String name) {
        try {
            var page =
                    address.clientUrl().resolve("/metrics").toURL().openConnection(Proxy.NO_PROXY);
            page.setReadTimeout((int) DOWNLOAD_DEADLINE.toMillis());
            try (InputStream in = page.getInputStream()) {
                return sumOf(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException unanswered) {
            return OptionalDouble.empty();
        }
    }

    /// The sum of the series of a metric in a text that has a line for each.
    public static OptionalDouble sumOf(String name, String page) {
        return page.lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum);
    }

    /// Ends alarms, as an operator does after mending their cause.
    public void disarm(AlarmType type) {
        var listed = call(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance());
        for (AlarmMember alarm :
                listed.value().map(AlarmResponse::getAlarmsList).orElse(List.of())) {
            var disarm =
                    AlarmRequest.newBuilder()
                            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                            .setMemberID(alarm.getMemberID())
                            .setAlarm(type);
            var _ = call(MaintenanceGrpc.getAlarmMethod(), disarm.build());
        }
    }

    /// @return whether the file is complete
    public boolean saveSnapshot(Path file) throws IOException {
        var stub =
                MaintenanceGrpc.newBlockingStub(endpoint.channel())
                        .withDeadlineAfter(DOWNLOAD_DEADLINE);
        try (OutputStream out = Files.newOutputStream(file)) {
            for (var parts = stub.snapshot(SnapshotRequest.getDefaultInstance());
                    parts.hasNext(); ) {
                parts.next().getBlob().writeTo(out);
            }
            return true;
        } catch (StatusRuntimeException failure) {
            return false;
        }
    }

    @Override
    public void close() {
        kill();
        connection.close();
        peerProxy.ifPresent(LinkProxy::close);
        disk.ifPresent(DiskImage::close);
    }
}
