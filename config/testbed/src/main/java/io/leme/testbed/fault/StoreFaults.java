package io.leme.testbed.fault;

import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.FaultCatalogue.MemberFault;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Begins each [FaultKind] on a cluster, with random victims and parameters. Half of the victims
/// are the leader, whose failure is the most likely to expose a bug.
///
/// Clients go on reaching all members, so that one that is cut off can give wrong answers.
public final class StoreFaults {
    private static final double SHARE_THAT_OUTLASTS_ELECTION = 0.8;
    private static final int ELECTION_IN_TIMEOUTS = 3;

    /// A round trip stays below half of the election timeout, because Raft needs that to be live.
    private static final int ELECTION_TIMEOUT_IN_LONGEST_DELAYS = 5;

    /// Bounds the wait for a purge, because other faults may stop all writes.
    private static final Duration LONGEST_ABSENCE = Duration.ofSeconds(8);

    private static final List<Duration> CLOCK_OFFSETS =
            List.of(Duration.ofSeconds(5), Duration.ofHours(1), Duration.ofDays(400));

    /// The last one stands for a disk that hangs.
    private static final List<Duration> SYNC_DELAYS =
            List.of(Duration.ofMillis(30), Duration.ofMillis(300), Duration.ofSeconds(5));

    /// Too slow for the clients, and too quick to be taken for a disk that hangs.
    private static final Duration LIMPING_SYNC = Duration.ofMillis(1800);

    private static final List<Long> LEFT_BYTES = List.of(0L, 1L << 16, 1L << 20);

    private final LocalCluster cluster;
    private final ServerProgram store;
    private final Path directory;
    private volatile Optional<SavedSnapshot> snapshot = Optional.empty();
    private volatile boolean replacing;
    private int snapshots;
    private int fullDisks;

    /// A snapshot that was saved under faults.
    ///
    /// @param leastRevision which its member had reached before
    public record SavedSnapshot(Path file, long leastRevision) {}

    /// @param directory for snapshots
    public StoreFaults(LocalCluster cluster, Path directory) {
        this.cluster = cluster;
        this.store = cluster.settings().store();
        this.directory = directory;
    }

    /// Those of the kinds that can happen to a cluster of this size.
    public List<NamedFault> types(Collection<FaultKind> kinds) {
        return kinds.stream()
                .filter(kind -> cluster.settings().size() > 1 || kind.affectsSingleMember())
                .sorted()
                .map(kind -> new NamedFault(kind.toString(), random -> begin(kind, random)))
                .toList();
    }

    /// Whether the faults allow the cluster to serve. In earlier releases, the alarm of one full
    /// disk stops all writes.
    public boolean allowService() {
        return (store.containsFaults() || fullDisks == 0) && cluster.hasConnectedQuorum();
    }

    /// The latest complete snapshot.
    public Optional<SavedSnapshot> snapshot() {
        return snapshot;
    }

    /// Most silent faults last until a new leader has served, because the old one can give wrong
    /// answers only then.
    private Optional<AppliedFault> begin(FaultKind kind, RandomGenerator random)
            throws IOException, InterruptedException {
        boolean outlastsElection =
                kind.isSilent() && random.nextDouble() < SHARE_THAT_OUTLASTS_ELECTION;
        Duration election = cluster.settings().electionTimeout().multipliedBy(ELECTION_IN_TIMEOUTS);
        return inject(kind, random)
                .map(fault -> outlastsElection ? fault.lasting(election) : fault);
    }

    private Optional<AppliedFault> inject(FaultKind kind, RandomGenerator random)
            throws IOException, InterruptedException {
        List<LocalMember> all = cluster.unclaimed();
        List<LocalMember> one = choose(all, random);
        return switch (kind) {
            case KILL ->
                    affect(one, FaultCatalogue::kill)
                            .map(fault -> sometimesUntilPurge(fault, random));
            case KILL_ALL -> affect(all, FaultCatalogue::kill);
            case SHUTDOWN -> affect(one, FaultCatalogue::shutDown);
            case PAUSE -> affect(one, FaultCatalogue::pause);
            case RELEASE_CHANGE -> affect(one, this::changeRelease);
            case BLOCKED_PORT -> affect(one, victim -> blockPort(victim, random));
            case SLOW_DISK -> affect(one, victim -> slowDown(victim, random));
            case FAILED_SYNC ->
                    affect(one, victim -> FaultCatalogue.failSyncs(victim, random.nextBoolean()));
            case FULL_DISK -> affect(one, victim -> fill(victim, any(LEFT_BYTES, random)));
            case POWER_CUT -> affect(random.nextBoolean() ? all : one, FaultCatalogue::cutPower);
            case ISOLATION, PARTITION, PARTIAL_CUT, ONE_SIDED_CUT, DELAY, CONNECTION_RESET ->
                    Optional.of(disturbNetwork(kind, random));
            case CLOCK_JUMP ->
                    one.isEmpty() ? Optional.empty() : shiftClock(one.getFirst(), random);
            case BIT_FLIP_IN_LOG, BIT_FLIP_IN_STATE, MEMBER_CHANGE ->
                    one.isEmpty() ? Optional.empty() : replace(one.getFirst(), kind, random);
            case LEADER_MOVE -> cluster.leader().flatMap(leader -> moveLeader(leader, random));
            case DEFRAGMENTATION -> one.stream().findAny().map(StoreFaults::defragment);
            case SNAPSHOT -> one.stream().findAny().flatMap(this::saveSnapshot);
        };
    }

    /// The leader, or any of the candidates; none if there are no candidates.
    private List<LocalMember> choose(List<LocalMember> candidates, RandomGenerator random) {
        if (candidates.isEmpty()) {
            return List.of();
        }
        LocalMember any = any(candidates, random);
        return List.of(random.nextBoolean() ? cluster.leader().orElse(any) : any);
    }

    private static <T> T any(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    /// Begins a fault on members, which stay claimed until its remedy has run.
    private static Optional<AppliedFault> affect(List<LocalMember> candidates, MemberFault each)
            throws IOException, InterruptedException {
        List<LocalMember> victims = candidates.stream().filter(LocalMember::tryClaim).toList();
        AppliedFault all = AppliedFault.of(victims, () -> {});
        for (LocalMember victim : victims) {
            all = all.followedBy(each.begin(victim).remedy());
        }
        return victims.isEmpty()
                ? Optional.empty()
                : Optional.of(all.followedBy(() -> victims.forEach(LocalMember::release)));
    }

    /// Where the log is short, half of the members stay away until the others have purged it.
    private AppliedFault sometimesUntilPurge(AppliedFault fault, RandomGenerator random) {
        if (!cluster.settings().purgesOften() || random.nextBoolean()) {
            return fault;
        }
        long purgedAt = lastIndex() + cluster.settings().entriesUntilPurge();
        BooleanSupplier overdue = fault.lasting(LONGEST_ABSENCE).canEnd();
        return fault.until(() ->
                overdue.getAsBoolean() || !cluster.hasConnectedQuorum() || lastIndex() >= purgedAt);
    }

    private long lastIndex() {
        return cluster.unclaimed().stream()
                .flatMap(member -> member.status().stream())
                .mapToLong(StatusResponse::getRaftIndex)
                .max()
                .orElse(0);
    }

    /// Upgrades a member, or takes it back to the earlier release.
    private AppliedFault changeRelease(LocalMember victim) {
        victim.setProgram(victim.program().equals(store) ? store.earlier().orElseThrow() : store);
        return FaultCatalogue.shutDown(victim);
    }

    /// The member is not claimed, because it has to go on.
    private static Optional<AppliedFault> shiftClock(LocalMember victim, RandomGenerator random)
            throws IOException {
        Duration offset = any(CLOCK_OFFSETS, random).multipliedBy(random.nextBoolean() ? 1 : -1);
        return Optional.of(FaultCatalogue.shiftClock(victim, offset));
    }

    private AppliedFault slowDown(LocalMember victim, RandomGenerator random)
            throws IOException, InterruptedException {
        boolean limps = store.containsFaults() && random.nextInt(3) == 0;
        return FaultCatalogue.delaySyncs(victim, limps ? LIMPING_SYNC : any(SYNC_DELAYS, random));
    }

    private AppliedFault fill(LocalMember victim, long leftBytes) throws IOException {
        fullDisks++;
        return FaultCatalogue.fillDisk(victim, leftBytes).followedBy(() -> fullDisks--);
    }

    /// A firewall drops the connections to one member's peer port, or those that it opens. Unlike
    /// under a cut, requests and responses still pass on the other connections.
    private AppliedFault blockPort(LocalMember victim, RandomGenerator random) {
        return FaultCatalogue.cut(
                victim, random.nextBoolean() ? cluster.inbound(victim) : cluster.outbound(victim));
    }

    private AppliedFault disturbNetwork(FaultKind kind, RandomGenerator random) {
        LocalMember victim = choose(cluster.members(), random).getFirst();
        var order = new ArrayList<>(cluster.others(victim));
        Collections.shuffle(order, random);
        order.addFirst(victim);
        int size = order.size();
        List<LocalMember> one = List.of(victim);
        List<LocalMember> others = order.subList(1, size);
        return switch (kind) {
            case ISOLATION -> separate(one, others);
            // The largest minority is separated from the rest.
            case PARTITION -> separate(order.subList(0, size / 2), order.subList(size / 2, size));
            // One member is separated from some, and the rest reach both sides.
            case PARTIAL_CUT ->
                    separate(one, order.subList(1, random.nextInt(2, Math.max(3, size))));
            // One member is not heard by some or all of the others, or does not hear them.
            case ONE_SIDED_CUT -> {
                List<LocalMember> some = order.subList(1, random.nextInt(2, size + 1));
                yield random.nextBoolean()
                        ? FaultCatalogue.cut(one + " to " + some, links(one, some))
                        : FaultCatalogue.cut(some + " to " + one, links(some, one));
            }
            // Each link of one member gets a delay of its own.
            case DELAY -> {
                long timeout = cluster.settings().electionTimeout().toMillis();
                long longest = timeout / ELECTION_TIMEOUT_IN_LONGEST_DELAYS;
                yield FaultCatalogue.delay(
                        victim,
                        bothWays(one, others),
                        () -> Duration.ofMillis(random.nextLong(longest)));
            }
            case CONNECTION_RESET ->
                    FaultCatalogue.reset(victim, victim.peerProxy()::closeConnections);
            default -> throw new IllegalArgumentException(kind + " is no fault of the network");
        };
    }

    private AppliedFault separate(List<LocalMember> some, List<LocalMember> others) {
        return FaultCatalogue.cut(some + " from " + others, bothWays(some, others));
    }

    private List<Link> bothWays(List<LocalMember> some, List<LocalMember> others) {
        return Stream.concat(links(some, others).stream(), links(others, some).stream()).toList();
    }

    private List<Link> links(List<LocalMember> senders, List<LocalMember> receivers) {
        return senders.stream()
                .flatMap(from -> receivers.stream().map(to -> cluster.link(from, to)))
                .toList();
    }

    /// One member at a time is replaced or damaged. A new one joins as a learner or as a voter,
    /// before or after the old one leaves.
    private Optional<AppliedFault> replace(
            LocalMember victim, FaultKind kind, RandomGenerator random) throws IOException {
        if (replacing || !victim.tryClaim()) {
            return Optional.empty();
        }
        var script =
                new MembershipScript(cluster, victim, random.nextBoolean(), new AtomicInteger());
        if (kind == FaultKind.MEMBER_CHANGE) {
            boolean addsFirst = random.nextBoolean() || cluster.settings().size() == 1;
            return replacement(victim, () -> script.replace(addsFirst));
        }
        Path folder =
                kind == FaultKind.BIT_FLIP_IN_LOG ? victim.logDirectory() : victim.stateDirectory();
        AppliedFault damage =
                FaultCatalogue.damage(victim, () -> FileDamage.flipAnyBitIn(folder, random));
        if (!damage.evidence().getAsBoolean()) {
            victim.release();
            return Optional.empty();
        }
        return replacement(damage.target(), () -> script.replaceUnlessRepaired(damage));
    }

    private Optional<AppliedFault> replacement(Object target, AppliedFault.Step work) {
        replacing = true;
        return Optional.of(AppliedFault.inBackground(target, work.then(() -> replacing = false)));
    }

    /// This call may fail under the other faults, like those of the next two methods.
    private Optional<AppliedFault> moveLeader(LocalMember leader, RandomGenerator random) {
        var others = new ArrayList<>(cluster.unclaimed());
        others.remove(leader);
        if (others.isEmpty()) {
            return Optional.empty();
        }
        LocalMember next = any(others, random);
        return Optional.of(
                AppliedFault.inBackground(leader + " to " + next, () -> leader.moveLeaderTo(next)));
    }

    private static AppliedFault defragment(LocalMember member) {
        var request = DefragmentRequest.getDefaultInstance();
        return AppliedFault.inBackground(
                member, () -> member.call(MaintenanceGrpc.getDefragmentMethod(), request));
    }

    private Optional<AppliedFault> saveSnapshot(LocalMember member) {
        Optional<RangeResponse> before = member.read(true).value();
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Path file = directory.resolve(member + "-" + snapshots++ + ".db");
        AppliedFault.Step save =
                () -> {
                    if (member.saveSnapshot(file)) {
                        snapshot =
                                Optional.of(
                                        new SavedSnapshot(
                                                file, before.get().getHeader().getRevision()));
                    }
                };
        return Optional.of(AppliedFault.inBackground(member, save));
    }
}
