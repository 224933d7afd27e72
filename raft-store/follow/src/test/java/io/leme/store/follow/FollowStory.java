package io.leme.store.follow;

import io.leme.store.command.FollowState;
import io.leme.store.config.FollowSettings;
import io.leme.store.follow.FakeNetwork.Route;
import io.leme.store.follow.FakeSource.Ensemble;
import io.leme.store.follow.Mishaps.Kind;
import io.leme.store.follow.Plot.Step;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The bad day of one seed: a source and its standbys go through a few episodes, are left alone for
/// a while, and have to follow again when the source is repaired.
final class FollowStory implements AutoCloseable {
    /// Above the longest pause between two attempts of a standby.
    private static final int RECOVERY_SECONDS = 20 * 60;

    private static final List<Kind> LOSSES =
            List.of(Kind.WIPE, Kind.RESTORE, Kind.RESTORE, Kind.STRAY, Kind.SPLIT);
    private static final List<Kind> OUTAGES =
            List.of(
                    Kind.CUT_SITE,
                    Kind.CUT_SITE,
                    Kind.CRASH_SITE,
                    Kind.CRASH_LEADER,
                    Kind.FREEZE,
                    Kind.STOP_SOURCE);
    private static final List<Kind> COMMANDS =
            List.of(Kind.PROMOTE, Kind.FORCE, Kind.ABORT, Kind.DISARM, Kind.ACCEPT);
    private static final List<Step> OF_COPYING =
            List.of(
                    Step.ANY_CALL,
                    Step.ANY_ENTRY,
                    Step.BEFORE_WATCH,
                    Step.BEFORE_HASH,
                    Step.BEFORE_SNAPSHOT,
                    Step.AFTER_SNAPSHOT,
                    Step.AFTER_DISCARD);
    private static final List<Step> OF_PROMOTING =
            List.of(
                    Step.ANY_CALL,
                    Step.AFTER_PLAN,
                    Step.AFTER_PROMOTING,
                    Step.BEFORE_FENCE,
                    Step.AFTER_FENCE,
                    Step.BEFORE_UNFENCE,
                    Step.AFTER_PROMOTED);

    private final Plot plot;
    private final FakeSource etcd;
    private final Mishaps mishaps;
    private final List<SimulatedOperator> operators = new ArrayList<>();

    /// A cluster gets a write in one of so many seconds.
    private final int writeSeconds;

    FollowStory(Plot plot, Path root) {
        this.plot = plot;
        etcd = new FakeSource(plot, plot.oneIn(3) ? 1 : 3);
        mishaps = new Mishaps(plot, etcd);
        writeSeconds = plot.pick(List.of(2, 5, 30));
        plot.tell(
                "etcd "
                        + etcd.version
                        + " of "
                        + (etcd.sizeBytes >> 20)
                        + " MiB on "
                        + etcd.machines);
        addStandby("A", root);
        if (plot.oneIn(5)) {
            addStandby("B", root);
        }
        etcd.listener =
                () ->
                        operators.forEach(each -> {
                            each.oracle().disturbed();
                            each.oracle().standby.network.sourceChanged();
                        });
    }

    private void addStandby(String name, Path root) {
        Route route = plot.oneIn(3) ? plot.pick(List.of(Route.values())) : Route.DIRECT;
        List<URI> urls =
                route == Route.DIRECT
                        ? etcd.machines.stream()
                                .map(machine -> machine.url)
                                .limit(plot.oneIn(3) ? 1 : 3)
                                .toList()
                        : List.of(FakeNetwork.PROXY_URL);
        var settings =
                new FollowSettings(
                        urls,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        plot.oneIn(3)
                                ? FollowSettings.Mode.FORWARDING
                                : FollowSettings.Mode.STANDBY,
                        Duration.ofSeconds(plot.oneIn(2) ? 10 : 3600),
                        route.isProxy() ? !plot.oneIn(4) : plot.oneIn(15));
        var standby = new SimulatedStandby(name, plot, settings, plot.oneIn(5) ? 3 : 1, root);
        var oracle = new StandbyOracle(etcd, standby);
        standby.network = new FakeNetwork(plot, etcd, route, oracle);
        standby.onCommit = oracle::committed;
        operators.add(new SimulatedOperator(plot, etcd, oracle));
        plot.seen.add(route);
        plot.tell(
                standby.seats
                        + " "
                        + settings.mode()
                        + ", "
                        + route
                        + " to "
                        + urls
                        + (settings.acceptsAnySource() ? ", accepts any source" : ""));
    }

    void run() {
        Ensemble first = mishaps.main();
        // A new log soon catches up with a short one.
        first.data.index += plot.oneIn(2) ? 10_000 : 0;
        LongStream.rangeClosed(CopyOracle.LASTING_LEASE, 2)
                .forEach(id -> first.data.leases.put(id, 60L));
        for (int left = plot.random.nextInt(3, 15); left > 0; left--) {
            etcd.write(first);
            mishaps.backUp();
        }
        etcd.compact(first, plot.random.nextInt(12));
        for (SimulatedOperator each : operators) {
            each.oracle().standby.seats.forEach(SimulatedStandby.Seat::start);
            each.oracle().standby.elect();
        }
        if (plot.oneIn(15)) {
            mishaps.strike(Kind.LEARNER, operators.getFirst(), 100_000);
        }
        tick();
        pass(plot.oneIn(12) ? 0 : 8000);
        for (int left = plot.random.nextInt(1, 4); left > 0; left--) {
            episode(plot.pick(operators));
            pass(plot.pick(List.of(300, 2000, 5000, 18_000)));
        }
        pass(10_000);
        if (plot.oneIn(4) || operators.stream().anyMatch(each -> each.oracle().awaitsVerdict())) {
            pass(StandbyOracle.PATIENCE_MILLIS - 5000);
        }
        if (plot.oneIn(12) || operators.stream().anyMatch(each -> each.oracle().couldCatchUp())) {
            pass(StandbyOracle.FOLLOW_MILLIS);
        }
        plot.removeTraps();
        recover();
    }

    private void tick() {
        if (plot.over) {
            return;
        }
        for (SimulatedOperator each : operators) {
            each.oracle().tick();
            if (plot.oneIn(8)) {
                each.read();
            }
            if (each.oracle().standby.settings.mode() == FollowSettings.Mode.FORWARDING
                    && plot.oneIn(4)) {
                each.write();
            }
        }
        for (Ensemble cluster : etcd.clusters) {
            if (plot.oneIn(writeSeconds)) {
                etcd.write(cluster);
            }
        }
        if (plot.oneIn(4)) {
            mishaps.backUp();
        }
        plot.scheduler.after(plot.random.nextInt(500, 1500), this::tick);
    }

    private void episode(SimulatedOperator operator) {
        switch (plot.random.nextInt(8)) {
            case 0, 1 -> promotion(operator);
            case 2 -> takeover(operator);
            case 3 -> gap(operator);
            case 4 -> {
                ambush(OF_COPYING, operator);
                mishaps.strike(plot.pick(LOSSES), operator);
                pass(plot.random.nextInt(8000));
                mishaps.strike(
                        plot.pick(List.of(Kind.ACCEPT, Kind.STOP_MEMBER, anyKind())), operator);
            }
            case 5 -> {
                ambush(OF_COPYING, operator);
                mishaps.strike(
                        plot.pick(
                                List.of(Kind.REPLACE_ALL_KEYS, Kind.CHANGE_PASSWORD, Kind.LEARNER)),
                        operator);
                mishaps.strike(Kind.ELECTION, operator);
            }
            default -> {
                mishaps.strike(anyKind(), operator);
                mishaps.strike(anyKind(), operator);
            }
        }
    }

    private void promotion(SimulatedOperator operator) {
        ambush(OF_PROMOTING, operator);
        if (plot.oneIn(2)) {
            plot.at(
                    plot.pick(List.of(Step.AFTER_PROMOTING, Step.BEFORE_FENCE, Step.AFTER_FENCE)),
                    1,
                    () ->
                            mishaps.strike(
                                    plot.oneIn(2)
                                            ? plot.pick(List.of(Kind.CUT_LINK, Kind.CUT_SITE))
                                            : plot.pick(OUTAGES),
                                    operator));
        }
        // The last changes before the fence.
        plot.at(
                Step.BEFORE_FENCE,
                1,
                () -> {
                    etcd.write(mishaps.main());
                    mishaps.strike(Kind.REUSE_LEASE, operator);
                });
        mishaps.strike(Kind.PROMOTE, operator);
        pass(plot.random.nextInt(plot.oneIn(2) ? 300 : 15_000));
        mishaps.strike(plot.pick(COMMANDS), plot.pick(operators));
    }

    /// The source seems lost, perhaps because another standby has taken over.
    private void takeover(SimulatedOperator operator) {
        for (SimulatedOperator rival : operators) {
            if (!rival.equals(operator)) {
                mishaps.strike(Kind.PROMOTE, rival);
                pass(22_000);
            }
        }
        ambush(OF_PROMOTING, operator);
        mishaps.strike(
                plot.pick(
                        List.of(
                                Kind.STOP_SOURCE,
                                Kind.STOP_MEMBER,
                                Kind.CUT_SITE,
                                Kind.CUT_LINK,
                                Kind.ISOLATE_MEMBER,
                                Kind.STRAY)),
                operator,
                25_000);
        if (plot.oneIn(2)) {
            mishaps.strike(Kind.CRASH_SITE, operator, 300);
        }
        pass(plot.random.nextInt(4000));
        mishaps.strike(Kind.FORCE, operator);
    }

    /// The source compacts revisions that the standby lacks.
    private void gap(SimulatedOperator operator) {
        mishaps.strike(Kind.CRASH_SITE, operator, 2000);
        if (plot.oneIn(3)) {
            mishaps.strike(plot.pick(List.of(Kind.LARGE_VALUE, Kind.RESTORE, Kind.WIPE)), operator);
        }
        for (int left = plot.random.nextInt(3, 15); left > 0; left--) {
            etcd.write(mishaps.main());
        }
        mishaps.strike(Kind.COMPACT, operator);
        ambush(OF_COPYING, operator);
        pass(6000);
        if (plot.oneIn(4)) {
            mishaps.strike(Kind.FORCE, operator);
        }
    }

    /// Lets up to two mishaps strike at one of `steps`, or a few calls after it.
    private void ambush(List<Step> steps, SimulatedOperator operator) {
        Step step = plot.pick(steps);
        Runnable fault =
                () -> {
                    for (int left = plot.random.nextInt(1, 3); left > 0; left--) {
                        mishaps.strike(anyKind(), plot.oneIn(4) ? plot.pick(operators) : operator);
                    }
                };
        int count =
                switch (step) {
                    case ANY_CALL -> plot.random.nextInt(1, 60);
                    case ANY_ENTRY -> plot.random.nextInt(1, 8);
                    default -> 1;
                };
        if (!plot.oneIn(4)) {
            plot.at(
                    step,
                    count,
                    plot.oneIn(4)
                            ? () -> plot.at(Step.ANY_CALL, plot.random.nextInt(1, 12), fault)
                            : fault);
        }
    }

    private Kind anyKind() {
        List<Kind> all = List.of(Kind.values());
        return plot.pick(plot.pick(List.of(LOSSES, OUTAGES, OUTAGES, COMMANDS, all, all)));
    }

    /// A standby follows by itself if a watch can bring it up to date, and otherwise on command.
    private void recover() {
        SimulatedOperator operator = plot.pick(operators);
        StandbyOracle oracle = operator.oracle();
        boolean returns = oracle.source().members.equals(etcd.machines) && plot.oneIn(2);
        Ensemble source = returns ? oracle.source() : mishaps.main();
        if (!source.equals(mishaps.main())) {
            plot.seen.add(Situation.RIGHT_SOURCE_RETURNED);
        }
        plot.disturb(
                "cluster number "
                        + etcd.clusters.indexOf(source)
                        + " is repaired at revision "
                        + source.data.head.number);
        etcd.gather(source);
        etcd.write(source);
        FakeRevision goal = source.data.head;
        for (int second = 0;
                oracle.standby.phase() != FollowState.Phase.PROMOTED && oracle.canCopy(source);
                second++) {
            if (oracle.copy.includes(goal) && !oracle.copy.isDiscarded() && source.takesWrites()) {
                return;
            }
            plot.require(
                    second < RECOVERY_SECONDS, "the standby does not follow a repaired source");
            if (second % 40 == 5 && oracle.copy.hasCopy() && !oracle.canResume(source)) {
                operator.accept();
            }
            pass(1000);
        }
    }

    private void pass(int millis) {
        plot.scheduler.runFor(millis);
    }

    @Override
    public void close() {
        plot.over = true;
        plot.removeTraps();
        operators.forEach(
                each -> each.oracle().standby.seats.forEach(SimulatedStandby.Seat::crash));
        try {
            // Lets all threads end.
            pass(60_000);
        } finally {
            operators.forEach(each -> each.oracle().standby.close());
        }
    }
}
