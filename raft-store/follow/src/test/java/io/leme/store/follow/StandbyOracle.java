package io.leme.store.follow;

import io.leme.store.apply.Applier;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.follow.FakeNetwork.Route;
import io.leme.store.follow.FakeSource.Ensemble;
import io.leme.store.follow.FakeSource.Machine;
import io.leme.store.lease.LeaseReader;
import io.leme.store.mvcc.ReadView;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import io.leme.wire.rpc.WatchResponse;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/// Judges what one standby does to its source and tells its operator, by the true state of the
/// [FakeSource] and by the traffic between the two.
final class StandbyOracle implements FakeNetwork.Tap {
    /// The time without a new fault that a standby gets to notice something and to act on it.
    static final int PATIENCE_MILLIS = 30_000;

    /// The time to follow again, which includes the pauses after failed attempts.
    static final int FOLLOW_MILLIS = 70_000;

    /// The ten seconds of a promotion, and the time in which a leader learns of it.
    private static final int ATTEMPT_MILLIS = 12_000;

    private static final int MAX_SNAPSHOTS = 8;
    private static final int MAX_CALLS_PER_SECOND = 40;

    final SimulatedStandby standby;
    final CopyOracle copy;

    private final Plot plot;
    private final FakeSource etcd;
    private final Set<Long> ownFences = new HashSet<>();
    private final Set<URI> knownUrls = new HashSet<>();
    private final Map<Lasting, Long> sinceMillis = new EnumMap<>(Lasting.class);
    private final Deque<Long> snapshotMillis = new ArrayDeque<>();
    private final Deque<Long> callMillis = new ArrayDeque<>();
    private Phase phase = Phase.NONE;
    private long attemptMillis;
    private long lastRevision;
    private long awaitedRevision;
    private boolean knowsRival;

    /// The cluster from which the copy has last got a revision.
    private Ensemble source;

    private final Set<Ensemble> senders = new LinkedHashSet<>();

    /// The fence of the latest attempt, and the cluster that it has reached.
    private long fence;

    private Ensemble fenced;

    private enum Lasting {
        SOURCE_VISIBLE,
        FOLLOWED,
        WITHOUT_COPY,
        COULD_IMPORT,
        FENCE_LEFT,
        FENCE_REMOVABLE,
        RIVAL_VISIBLE,
        SECOND_WRITER,
        BEHIND,
        COULD_FOLLOW,
        WITHOUT_SOURCE
    }

    StandbyOracle(FakeSource etcd, SimulatedStandby standby) {
        this.plot = standby.plot;
        this.etcd = etcd;
        this.standby = standby;
        this.copy = new CopyOracle(etcd, standby);
        this.source = etcd.clusters.getFirst();
        knownUrls.addAll(standby.settings.endpoints());
    }

    Ensemble source() {
        return source;
    }

    @Override
    public void sent(Object request) {
        limit(
                callMillis,
                MAX_CALLS_PER_SECOND * PATIENCE_MILLIS / 1000 * standby.seats.size(),
                "calls are repeated without a pause");
        if (request instanceof SnapshotRequest) {
            limit(snapshotMillis, MAX_SNAPSHOTS, "snapshots are downloaded without a pause");
        }
        if (request instanceof AlarmRequest alarm
                && alarm.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            plot.require(
                    attemptMillis > 0 && plot.millis() - attemptMillis < ATTEMPT_MILLIS,
                    "the source is fenced for an old attempt");
            if (ownFences.add(alarm.getMemberID())) {
                fence = alarm.getMemberID();
            }
        }
    }

    private void limit(Deque<Long> times, int most, String rule) {
        times.addLast(plot.millis());
        while (times.getFirst() < Math.max(plot.millis() - PATIENCE_MILLIS, plot.disturbedMillis)) {
            times.removeFirst();
        }
        plot.require(times.size() <= most, rule);
    }

    @Override
    public void arrived(Machine machine, Object request) {
        if (!(request instanceof AlarmRequest alarm)) {
            return;
        }
        if (alarm.getAction() == AlarmRequest.AlarmAction.DEACTIVATE) {
            plot.require(
                    ownFences.contains(alarm.getMemberID())
                            || !has(machine.cluster, id -> id == alarm.getMemberID()),
                    "the standby has disarmed an alarm of another");
            plot.require(
                    phase != Phase.PROMOTED || fenced == null || alarm.getMemberID() != fence,
                    "the standby has disarmed the fence of its promotion");
            plot.seen.add(Situation.FENCE_REMOVED);
        } else if (alarm.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            if (phase == Phase.PROMOTING && alarm.getMemberID() == fence) {
                fenced = machine.cluster;
            } else {
                plot.seen.add(Situation.FENCE_ARRIVED_LATE);
                plot.disturb("a fence of " + standby.name + " arrives late");
            }
        }
    }

    @Override
    public void answered(Ensemble cluster, Object response) {
        if (response instanceof SnapshotResponse
                || (response instanceof WatchResponse watch && watch.getEventsCount() > 0)) {
            senders.remove(cluster);
            senders.add(cluster);
        }
    }

    void committed(Applier state) {
        boolean replaced = copy.isDiscarded();
        copy.check(state);
        if (copy.revision() != lastRevision || replaced) {
            lastRevision = copy.revision();
            senders.stream()
                    .filter(copy::isContinuedBy)
                    .reduce((_, last) -> last)
                    .ifPresent(this::follow);
        }
        plot.require(
                state.alarms().isEmpty()
                        || etcd.clusters.size() > 1
                        || standby.network.route == Route.NAMESPACE_PROXY,
                "the standby has raised a false alarm");
        Phase before = phase;
        phase = state.follow().state().phase();
        if (phase != before && phase == Phase.PROMOTING) {
            attemptMillis = plot.millis();
            fenced = null;
        } else if (phase != before && phase == Phase.PROMOTED) {
            if (state.revision() == copy.revision()) {
                checkPlanned(state);
            } else {
                fenced = null;
                plot.seen.add(Situation.PROMOTED_BY_FORCE);
            }
        }
    }

    private void follow(Ensemble cluster) {
        if (!cluster.equals(source)) {
            source = cluster;
            knowsRival = false;
            knownUrls.retainAll(standby.settings.endpoints());
            sinceMillis.clear();
        }
    }

    private void checkPlanned(Applier state) {
        plot.require(fenced != null, "promoted without a fence");
        plot.seen.add(Situation.PROMOTED_AS_PLANNED);
        if (fenced.disarmedMillis >= attemptMillis) {
            plot.seen.add(Situation.Undecidable.DISARMED_DURING_PROMOTION);
            return;
        }
        plot.require(copy.includes(fenced.data.head), "a planned promotion has lost writes");
        plot.require(
                fenced.succeededMillis <= fenced.disarmedMillis,
                "two standbys were promoted as planned");
        fenced.succeededMillis = plot.millis();
        Map<Long, Long> leases = new TreeMap<>();
        try (ReadView view = state.open()) {
            new LeaseReader(view.rows())
                    .forEach(lease -> leases.put(lease.id(), lease.ttlSeconds()));
        }
        plot.require(leases.equals(fenced.data.leases), "a planned promotion has changed leases");
    }

    private static boolean has(Ensemble cluster, LongPredicate member) {
        return cluster.data.alarms.stream()
                .anyMatch(alarm ->
                        alarm.getAlarm() == AlarmType.CORRUPT && member.test(alarm.getMemberID()));
    }

    boolean hasRivalFence(Ensemble cluster) {
        return has(cluster, id -> !ownFences.contains(id));
    }

    /// Whether the source still has a fence up to `last` that it got while its attempt was under
    /// way.
    boolean hasLeftFence(long last) {
        return fenced != null && fenced.exists() && fence <= last && has(fenced, id -> id == fence);
    }

    /// Whether it has had the time to see a fence of the other standby, which still stands.
    boolean knowsRival() {
        return knowsRival && hasRivalFence(source);
    }

    /// Whether a URL that the standby knows has led to its source ever since `startMillis`.
    boolean sawSourceSince(long startMillis) {
        return sinceMillis.getOrDefault(Lasting.SOURCE_VISIBLE, Long.MAX_VALUE) <= startMillis;
    }

    /// Called after each fault, however short.
    void disturbed() {
        if (standby.network.route.isProxy()
                && standby.settings.acceptsAnySource()
                && etcd.clusters.size() > 1) {
            plot.seen.add(Situation.Undecidable.REPLACED_BEHIND_PROXY);
            plot.end();
        }
        if (reaches(source, knownUrls)) {
            sinceMillis.putIfAbsent(Lasting.SOURCE_VISIBLE, plot.millis());
        } else {
            sinceMillis.remove(Lasting.SOURCE_VISIBLE);
        }
    }

    private boolean reaches(Ensemble cluster, Collection<URI> urls) {
        Predicate<URI> open = url -> urls.contains(url) && standby.network.cutMillis(url) == 0;
        boolean all = cluster.hasQuorum();
        for (Machine each : etcd.machines) {
            boolean serves = each.cluster.equals(cluster) && each.serves();
            if (serves && open.test(each.url)) {
                return true;
            }
            all &= serves || !each.up;
        }
        return all && open.test(FakeNetwork.PROXY_URL);
    }

    private boolean reaches(Ensemble cluster) {
        return reaches(cluster, standby.settings.endpoints());
    }

    /// Whether a watch at `cluster` would bring the copy up to date.
    boolean canResume(Ensemble cluster) {
        return copy.isContinuedBy(cluster)
                && cluster.id == source.id
                && cluster.data.compacted <= copy.revision()
                && cluster.data.authRevision >= standby.state().auth().revision();
    }

    boolean canCopy(Ensemble cluster) {
        return standby.network.route != Route.NAMESPACE_PROXY
                && (standby.network.route != Route.GRPC_PROXY
                        || standby.settings.acceptsAnySource())
                && !hasRivalFence(cluster)
                && !cluster.data.hasLargeValue();
    }

    /// Whether the standby is in a state that must not last.
    boolean awaitsVerdict() {
        return !copy.hasCopy()
                || standby.leader().isEmpty()
                || !EnumSet.of(Lasting.SOURCE_VISIBLE, Lasting.FOLLOWED)
                        .containsAll(sinceMillis.keySet());
    }

    boolean couldCatchUp() {
        return sinceMillis.containsKey(Lasting.COULD_IMPORT)
                || sinceMillis.containsKey(Lasting.COULD_FOLLOW);
    }

    /// Checks the rules about states that must not last.
    void tick() {
        disturbed();
        boolean follows = copy.hasCopy() && phase != Phase.PROMOTED;
        plot.require(
                !lasts(Lasting.WITHOUT_COPY, copy.isDiscarded()),
                "the copy was dropped before the new one was whole");
        plot.require(
                !lasts(
                        Lasting.COULD_IMPORT,
                        !copy.hasCopy()
                                && etcd.clusters.size() == 1
                                && reaches(source)
                                && canCopy(source),
                        FOLLOW_MILLIS),
                "the standby does not import a source within reach");
        checkFences(follows);
        checkProgress(follows);
        if (lasts(
                Lasting.SECOND_WRITER,
                phase == Phase.PROMOTED
                        && etcd.clusters.stream().anyMatch(this::isVisibleWriter))) {
            expect(
                    status -> status.getSecondWriter() && !status.getProblem().isEmpty(),
                    Situation.SECOND_WRITER_REPORTED,
                    "a second writer is not reported");
        }
    }

    private boolean isVisibleWriter(Ensemble cluster) {
        return cluster.id == source.id && cluster.takesWrites() && reaches(cluster, knownUrls);
    }

    private void checkFences(boolean follows) {
        if (lasts(
                Lasting.FENCE_LEFT,
                follows && source.exists() && has(source, ownFences::contains))) {
            expect(
                    FollowStatus::getSourceMayBeFenced,
                    Situation.FENCE_REPORTED,
                    "the source is left fenced in silence");
        }
        boolean removable =
                follows
                        && etcd.clusters.stream()
                                .anyMatch(each -> has(each, ownFences::contains) && reaches(each));
        plot.require(
                !lasts(Lasting.FENCE_REMOVABLE, removable), "a fence within reach is not removed");
        knowsRival &= hasRivalFence(source);
        knowsRival |=
                lasts(
                        Lasting.RIVAL_VISIBLE,
                        follows && hasRivalFence(source) && reaches(source),
                        PATIENCE_MILLIS / 2);
    }

    private void checkProgress(boolean follows) {
        boolean direct = !standby.network.route.isProxy();
        boolean behind = copy.revision() < awaitedRevision;
        if (!behind || awaitedRevision > source.data.head.number) {
            awaitedRevision = source.data.head.number;
        }
        if (lasts(Lasting.FOLLOWED, follows && direct && !behind && reaches(source), 3000)) {
            if (etcd.clusters.size() == 1) {
                source.members.forEach(member -> knownUrls.add(member.url));
            } else if (etcd.clusters.stream().filter(this::reaches).count() > 1) {
                plot.seen.add(Situation.FOLLOWED_BESIDE_STRAY);
            }
        }
        boolean alone =
                etcd.machines.stream()
                        .noneMatch(each ->
                                !each.cluster.equals(source) && copy.isContinuedBy(each.cluster));
        plot.require(
                !lasts(
                        Lasting.COULD_FOLLOW,
                        follows
                                && behind
                                && alone
                                && reaches(source)
                                && canResume(source)
                                && canCopy(source),
                        FOLLOW_MILLIS),
                "the standby does not follow a source within reach");
        // The client port asks each member several times a second.
        long current =
                standby.seats.stream()
                        .filter(seat -> seat.runs() && seat.process.claimsToBeCurrent())
                        .count();
        if (lasts(Lasting.BEHIND, follows && behind && alone)) {
            plot.require(current == 0, "a stale copy is shown as current");
            plot.seen.add(Situation.STALENESS_SHOWN);
        }
        boolean lost = etcd.machines.stream().noneMatch(each -> copy.isContinuedBy(each.cluster));
        if (lasts(Lasting.WITHOUT_SOURCE, follows && lost)) {
            expect(
                    status -> !status.getProblem().isEmpty(),
                    Situation.COPY_HELD,
                    "the loss of the source is not reported");
        }
    }

    private boolean lasts(Lasting state, boolean holds) {
        return lasts(state, holds, PATIENCE_MILLIS);
    }

    /// True once for each `millis` in which `state` holds, the standby has a leader, and no new
    /// fault occurs.
    private boolean lasts(Lasting state, boolean holds, int millis) {
        if (!holds || standby.leader().isEmpty()) {
            sinceMillis.remove(state);
            return false;
        }
        long since = sinceMillis.computeIfAbsent(state, _ -> plot.millis());
        return plot.millis() - Math.max(since, plot.disturbedMillis) >= millis
                && sinceMillis.remove(state, since);
    }

    private void expect(Predicate<FollowStatus> report, Situation situation, String rule) {
        SimulatedStandby.Seat seat =
                plot.pick(standby.seats.stream().filter(SimulatedStandby.Seat::runs).toList());
        var _ =
                seat.process
                        .status()
                        .thenAccept(status -> {
                            plot.tell(seat + " has the problem: " + status.getProblem());
                            plot.require(report.test(status), rule);
                            plot.seen.add(situation);
                        });
    }
}
