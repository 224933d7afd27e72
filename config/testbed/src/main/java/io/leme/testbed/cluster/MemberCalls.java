package io.leme.testbed.cluster;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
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
import io.leme.wire.rpc.SnapshotResponse;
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
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/// Calls to one member, each with a deadline and without a second attempt.
public record MemberCalls(FaultyMember member) {
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration STATUS_DEADLINE = Duration.ofMillis(200);
    private static final Duration SNAPSHOT_DEADLINE = Duration.ofSeconds(10);

    public <Q, R> CallOutcome<R> call(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, DEADLINE);
    }

    public <Q, R> CallOutcome<R> call(MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        return member.endpoint().call(method, request, deadline);
    }

    /// A read of one key that nobody writes.
    public CallOutcome<RangeResponse> read(boolean serializable) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health"));
        return call(KVGrpc.getRangeMethod(), request.setSerializable(serializable).build());
    }

    /// Whether the member answers a linearizable read, from which it takes the member's id.
    public boolean learnId() {
        Optional<RangeResponse> read = read(false).value();
        read.ifPresent(response -> member.setId(response.getHeader().getMemberId()));
        return read.isPresent();
    }

    public boolean leads() {
        return status().filter(own -> own.getLeader() == member.id()).isPresent();
    }

    public Optional<StatusResponse> status() {
        return call(
                        MaintenanceGrpc.getStatusMethod(),
                        StatusRequest.getDefaultInstance(),
                        STATUS_DEADLINE)
                .value();
    }

    public CallOutcome<PutResponse> put(String key, ByteString value) {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(value);
        return call(KVGrpc.getPutMethod(), request.build());
    }

    /// Asks this member, which has to lead, to hand over.
    public void moveLeaderTo(FaultyMember next) {
        var request = MoveLeaderRequest.newBuilder().setTargetID(next.id()).build();
        var _ = call(MaintenanceGrpc.getMoveLeaderMethod(), request);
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
                    member.address()
                            .clientUrl()
                            .resolve("/metrics")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            page.setReadTimeout((int) SNAPSHOT_DEADLINE.toMillis());
            try (InputStream in = page.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                        .mapToDouble(
                                line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .reduce(Double::sum);
            }
        } catch (IOException unanswered) {
            return OptionalDouble.empty();
        }
    }

    /// Ends the alarms of a full disk, as an operator does after freeing it.
    public void disarmSpaceAlarms() {
        disarm(AlarmType.NOSPACE);
    }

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
        try (OutputStream out = Files.newOutputStream(file)) {
            Iterator<SnapshotResponse> parts =
                    ClientCalls.blockingServerStreamingCall(
                            member.endpoint().channel(),
                            MaintenanceGrpc.getSnapshotMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(SNAPSHOT_DEADLINE),
                            SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
            return true;
        } catch (StatusRuntimeException failure) {
            return false;
        }
    }
}
