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
import java.util.TreeMap;

/// Finds the leader of any cluster from the status of its members, and moves the leadership. A
/// member is named by the number of its endpoint. A call that fails throws its
/// [StatusRuntimeException].
public record ClusterLeader(Connections members) implements AutoCloseable {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);

    /// The timeout of etcdctl.
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /// Opens a separate connection to each endpoint.
    public static ClusterLeader of(Target members) {
        return new ClusterLeader(Connections.open(members, members.endpoints().size()));
    }

    /// Waits until a member leads. If several report that they do, returns the one with the latest
    /// term.
    public int awaitLeader() throws InterruptedException {
        var byTerm = new TreeMap<Long, Integer>();
        Polling.Condition<RuntimeException> found =
                () -> {
                    for (int number = 0; number < members.size(); number++) {
                        try {
                            StatusResponse own = status(number);
                            if (own.getLeader() != 0
                                    && own.getLeader() == own.getHeader().getMemberId()) {
                                byTerm.put(own.getRaftTerm(), number);
                            }
                        } catch (StatusRuntimeException _) {
                            // A member that is down does not lead.
                        }
                    }
                    return !byTerm.isEmpty();
                };
        if (!Polling.until(ELECTION_TIMEOUT, Polling.FAST, found)) {
            throw new IllegalStateException("no leader for " + ELECTION_TIMEOUT.toSeconds() + " s");
        }
        return byTerm.lastEntry().getValue();
    }

    public long id(int number) {
        return status(number).getHeader().getMemberId();
    }

    public long appliedIndex(int number) {
        return status(number).getRaftAppliedIndex();
    }

    /// Returns when the leadership has moved to the member with that id.
    public void move(int leader, long targetId) {
        var _ =
                stub(leader)
                        .moveLeader(MoveLeaderRequest.newBuilder().setTargetID(targetId).build());
    }

    /// Makes a member the leader, unless it leads.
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

    private StatusResponse status(int number) {
        return stub(number).status(StatusRequest.getDefaultInstance());
    }

    private MaintenanceGrpc.MaintenanceBlockingStub stub(int number) {
        return MaintenanceGrpc.newBlockingStub(members.get(number)).withDeadlineAfter(DEADLINE);
    }

    @Override
    public void close() {
        members.close();
    }
}
