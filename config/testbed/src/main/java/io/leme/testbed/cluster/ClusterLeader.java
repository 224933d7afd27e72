package io.leme.testbed.cluster;

import io.grpc.StatusRuntimeException;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds the leader of a cluster from the status of its members, and moves the leadership to
/// another member.
///
/// Not thread-safe.
public record ClusterLeader(Connections members) implements AutoCloseable {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
    private static final int STATUS_SECONDS = 5;

    /// The timeout of etcdctl.
    private static final int MOVE_SECONDS = 5;

    /// Opens a separate connection to each endpoint.
    public static ClusterLeader of(Target members) {
        return new ClusterLeader(Connections.open(members, members.endpoints().size()));
    }

    /// Waits until a member leads, and returns its number.
    public int awaitLeader() throws InterruptedException {
        var found = new AtomicInteger();
        if (!Polling.until(
                ELECTION_TIMEOUT, Polling.FAST, () -> found.updateAndGet(_ -> leader()) >= 0)) {
            throw new IllegalStateException("no leader for " + ELECTION_TIMEOUT.toSeconds() + " s");
        }
        return found.get();
    }

    /// The leader, or -1. If several members report that they lead, the one with the latest term.
    private int leader() {
        int leader = -1;
        long term = -1;
        for (int number = 0; number < members.size(); number++) {
            Optional<StatusResponse> status = status(number);
            if (status.isPresent() && leads(status.get()) && status.get().getRaftTerm() > term) {
                leader = number;
                term = status.get().getRaftTerm();
            }
        }
        return leader;
    }

    private static boolean leads(StatusResponse status) {
        return status.getLeader() != 0 && status.getLeader() == status.getHeader().getMemberId();
    }

    private Optional<StatusResponse> status(int number) {
        try {
            return Optional.of(
                    MaintenanceGrpc.newBlockingStub(members.get(number))
                            .withDeadlineAfter(STATUS_SECONDS, TimeUnit.SECONDS)
                            .status(StatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException unanswered) {
            return Optional.empty();
        }
    }

    /// The id of a member, which must be running.
    public long id(int number) {
        return requireStatus(number).getHeader().getMemberId();
    }

    /// The applied index of a member, which must be running.
    public long appliedIndex(int number) {
        return requireStatus(number).getRaftAppliedIndex();
    }

    private StatusResponse requireStatus(int number) {
        return status(number)
                .orElseThrow(
                        () -> new IllegalStateException("member " + number + " does not respond"));
    }

    /// Moves the leadership from the current leader to the member with that id, and returns when it
    /// has moved.
    ///
    /// @throws StatusRuntimeException if the call failed
    public void move(int leader, long targetId) {
        var _ =
                MaintenanceGrpc.newBlockingStub(members.get(leader))
                        .withDeadlineAfter(MOVE_SECONDS, TimeUnit.SECONDS)
                        .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(targetId).build());
    }

    /// Makes the member with that number the leader, unless it leads.
    ///
    /// @throws StatusRuntimeException if the call failed
    public void moveTo(int number) throws InterruptedException {
        int leader = awaitLeader();
        if (leader != number) {
            move(leader, id(number));
        }
    }

    /// Connects at once to members that were restarted, because gRPC's backoff grows.
    public void reconnect() {
        members.reconnect();
    }

    @Override
    public void close() {
        members.close();
    }
}
