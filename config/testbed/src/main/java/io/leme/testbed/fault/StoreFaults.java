package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.StoreUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Begins each [FaultKind] on a cluster.
public final class StoreFaults {
    private static final double SHARE_THAT_OUTLASTS_ELECTION = 0.8;
    private static final int ELECTION_IN_TIMEOUTS = 3;

    private final FaultyCluster cluster;
    private final ProcessFaults processes;
    private final NetworkFaults network;
    private final DiskFaults disks;
    private final MembershipFaults membership;
    private final MaintenanceFaults maintenance;

    /// @param directory for snapshots
    public StoreFaults(FaultyCluster cluster, Path directory) {
        var victims = new Victims(cluster);
        this.cluster = cluster;
        this.processes = new ProcessFaults(cluster.settings().store(), victims);
        this.network = new NetworkFaults(cluster, victims);
        this.disks = new DiskFaults(victims);
        this.membership = new MembershipFaults(cluster, victims);
        this.maintenance = new MaintenanceFaults(victims, directory);
    }

    /// Those of the kinds that can happen to a cluster of this size.
    public List<FaultType> types(Collection<FaultKind> kinds) {
        return kinds.stream()
                .filter(kind -> cluster.settings().size() > 1 || kind.affectsSingleMember())
                .sorted()
                .map(kind -> new FaultType(kind.toString(), random -> begin(kind, random)))
                .toList();
    }

    /// Most silent faults last until a new leader has served, because the old one can give wrong
    /// answers only then.
    private Optional<Fault> begin(FaultKind kind, RandomGenerator random)
            throws IOException, InterruptedException {
        boolean outlastsElection =
                kind.isSilent() && random.nextDouble() < SHARE_THAT_OUTLASTS_ELECTION;
        Duration least =
                cluster.settings()
                        .electionTimeout()
                        .multipliedBy(outlastsElection ? ELECTION_IN_TIMEOUTS : 0);
        return injector(kind).begin(random).map(fault -> fault.lasting(least));
    }

    private FaultType.Injector injector(FaultKind kind) {
        StoreUnderTest.Product product = cluster.settings().store().product();
        return switch (kind) {
            case KILL -> processes::kill;
            case KILL_ALL -> _ -> processes.killAll();
            case SHUTDOWN -> processes::shutDown;
            case PAUSE -> processes::pause;
            case CLOCK_JUMP -> processes::shiftClock;
            case RELEASE_CHANGE -> processes::changeRelease;
            case ISOLATION -> network::isolate;
            case PARTITION -> network::partition;
            case ONE_SIDED_CUT -> network::cutOneSide;
            case BLOCKED_PORT -> network::blockPort;
            case PARTIAL_CUT -> network::cutPartially;
            case DELAY -> network::delay;
            case CONNECTION_RESET -> network::resetConnections;
            case SLOW_DISK -> disks::slowDown;
            case FAILED_SYNC -> disks::failSyncs;
            case FULL_DISK -> disks::fill;
            case POWER_CUT -> disks::cutPower;
            case BIT_FLIP_IN_LOG -> random -> membership.flipBit(product::logOf, random);
            case BIT_FLIP_IN_STATE -> random -> membership.flipBit(product::stateOf, random);
            case MEMBER_CHANGE -> membership::replace;
            case LEADER_MOVE -> maintenance::moveLeader;
            case DEFRAGMENTATION -> maintenance::defragment;
            case SNAPSHOT -> maintenance::saveSnapshot;
        };
    }

    /// Whether the faults allow the cluster to serve. In earlier releases, the alarm of one full
    /// disk stops all writes.
    public boolean allowService() {
        return (cluster.settings().store().containsFaults() || !disks.isAnyFull())
                && cluster.hasConnectedQuorum();
    }

    /// The latest complete snapshot.
    public Optional<SavedSnapshot> snapshot() {
        return maintenance.snapshot();
    }
}
