package io.leme.store.rpc;

import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.net.NettyPorts;
import io.netty.channel.Channel;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Makes the clients of a member that has stepped aside leave it. The port stays open for probes,
/// scrapers and operators, which use HTTP/2 too.
///
/// Threads: the one that runs the rounds of [io.leme.store.consensus.Health].
final class ClientDrain implements Consumer<Verdict> {
    /// The connections are closed after so many rounds, because their calls may wait for ever.
    private static final int GRACE_ROUNDS = 2;

    /// GOAWAY is repeated, because a load balancer may have sent a client here again.
    private static final int GO_AWAY_ROUNDS = 10;

    /// A leader waits for its successor first, because etcd's Go client gives up a watch that
    /// requires a leader if it is opened again during the election.
    private static final int ELECTION_ROUNDS = 2;

    private final Supplier<List<Channel>> connections;
    private final Runnable endStreams;
    private final BooleanSupplier leads;
    private final HealthStatusManager status;
    private List<Channel> draining = List.of();
    private boolean aside;

    /// Rounds since the drain began; negative while it is put off.
    private long round;

    /// @param connections the open ones with HTTP/2, except those of backups
    ClientDrain(
            Supplier<List<Channel>> connections,
            Runnable endStreams,
            BooleanSupplier leads,
            HealthStatusManager status) {
        this.connections = connections;
        this.endStreams = endStreams;
        this.leads = leads;
        this.status = status;
    }

    @Override
    public void accept(Verdict verdict) {
        status.setStatus(
                HealthStatusManager.SERVICE_NAME_ALL_SERVICES,
                verdict.aside() ? ServingStatus.NOT_SERVING : ServingStatus.SERVING);
        if (verdict.aside() && !aside) {
            round = leads.getAsBoolean() ? -ELECTION_ROUNDS : 0;
        }
        aside = verdict.aside();
        if (!aside) {
            draining = List.of();
        } else if (round % GO_AWAY_ROUNDS == 0) {
            draining = connections.get();
            draining.forEach(ClientDrain::goAway);
            endStreams.run();
        } else if (round == GRACE_ROUNDS) {
            draining.forEach(NettyPorts::disconnect);
        }
        round++;
    }

    /// gRPC's handler sends GOAWAY, and closes the connection after its last call.
    static void goAway(Channel connection) {
        var _ = connection.close();
    }
}
