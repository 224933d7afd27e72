package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.leme.store.follow.FakeSource.Ensemble;
import io.leme.store.follow.FakeSource.Machine;
import io.leme.store.follow.SimulatedStandby.Seat;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// What may happen to a source and its standbys at any moment.
final class Mishaps {
    private final Plot plot;
    private final FakeSource etcd;
    private final List<FakeDatabase> backups = new ArrayList<>();

    enum Kind {
        WIPE,
        RESTORE,
        /// One machine loses its disk, and founds a cluster of its own.
        STRAY,
        /// `--force-new-cluster` on one machine, while the others go on.
        SPLIT,
        /// The disks of the first cluster are back.
        RETURN,
        STOP_MEMBER,
        STOP_SOURCE,
        ISOLATE_MEMBER,
        LEARNER,
        COMPACT,
        REPLACE_ALL_KEYS,
        LARGE_VALUE,
        CHANGE_PASSWORD,
        REUSE_LEASE,
        NO_SPACE,
        DISARM,
        CUT_LINK,
        CUT_SITE,
        CRASH_LEADER,
        CRASH_SITE,
        FREEZE,
        ELECTION,
        PROMOTE,
        FORCE,
        ABORT,
        ACCEPT
    }

    Mishaps(Plot plot, FakeSource etcd) {
        this.plot = plot;
        this.etcd = etcd;
    }

    /// The latest cluster of all machines that one of them still belongs to.
    Ensemble main() {
        return etcd.clusters.reversed().stream()
                .filter(each -> each.members.equals(etcd.machines))
                .max(
                        Comparator.comparingLong(each ->
                                etcd.machines.stream()
                                        .filter(machine -> machine.cluster.equals(each))
                                        .count()))
                .orElseThrow();
    }

    void backUp() {
        backups.add(main().data.copy());
    }

    void strike(Kind kind, SimulatedOperator operator) {
        strike(kind, operator, plot.pick(List.of(300, 2000, 8000, 20_000, 50_000)));
    }

    /// @param millis after which it is over, if it ends by itself
    void strike(Kind kind, SimulatedOperator operator, int millis) {
        SimulatedStandby standby = operator.oracle().standby;
        Machine machine = plot.oneIn(2) ? etcd.machines.getFirst() : plot.pick(etcd.machines);
        Seat seat = standby.leader().orElse(standby.seats.getFirst());
        Ensemble main = main();
        plot.seen.add(kind);
        plot.tell(kind + " (" + machine + ", " + seat + ", " + millis + " ms)");
        switch (kind) {
            case WIPE -> found(anyId(), etcd.empty(), etcd.machines);
            case RESTORE -> found(anyId(), anyBackup(), etcd.machines);
            case STRAY -> found(anyId(), etcd.empty(), List.of(machine));
            case SPLIT -> split(machine);
            case RETURN -> etcd.gather(etcd.clusters.getFirst());
            case STOP_MEMBER -> stop(machine, millis);
            case STOP_SOURCE -> etcd.machines.forEach(each -> stop(each, millis));
            case ISOLATE_MEMBER -> isolate(machine, millis);
            case LEARNER -> demote(machine, millis);
            case COMPACT -> etcd.compact(main, plot.random.nextInt(3));
            case REPLACE_ALL_KEYS -> etcd.replaceAll(main);
            case LARGE_VALUE -> etcd.commit(main, Mishaps::putLargeValue);
            case CHANGE_PASSWORD -> change(main, data -> data.authRevision++);
            case REUSE_LEASE -> change(main, data -> data.leases.put(2L, 10 + plot.millis()));
            case NO_SPACE -> change(main, data -> data.alarms.add(noSpace(machine)));
            case DISARM -> disarm(main);
            case CUT_LINK -> standby.network.cut(machine.url, millis);
            case CUT_SITE -> standby.network.cutAll(millis);
            case CRASH_LEADER -> crash(seat, millis);
            case CRASH_SITE -> standby.seats.forEach(each -> crash(each, millis));
            case FREEZE -> {
                seat.freeze(millis);
                later(millis, seat + " thaws", () -> {});
            }
            case ELECTION -> standby.depose();
            case PROMOTE -> operator.promote();
            case FORCE -> operator.force();
            case ABORT -> operator.abort();
            case ACCEPT -> operator.accept();
        }
        plot.disturbedMillis = plot.millis();
        etcd.listener.run();
    }

    private static void putLargeValue(FakeRevision next) {
        next.put(
                FakeDatabase.LARGE_KEY,
                ByteString.copyFrom(new byte[SimulatedFollower.MAX_VALUE_BYTES]));
    }

    private static AlarmMember noSpace(Machine machine) {
        return AlarmMember.newBuilder()
                .setMemberID(machine.id())
                .setAlarm(AlarmType.NOSPACE)
                .build();
    }

    private FakeDatabase anyBackup() {
        return etcd.restored(plot.oneIn(2) ? backups.getLast() : plot.pick(backups), plot.oneIn(3));
    }

    private long anyId() {
        return plot.oneIn(4) ? FakeSource.USUAL_ID + etcd.clusters.size() : FakeSource.USUAL_ID;
    }

    /// Its clients may take it to the old revision or beyond before the standby looks.
    private void found(long id, FakeDatabase data, List<Machine> members) {
        long missing = Math.clamp(main().data.head.number - data.head.number, 0, 60);
        long first = data.head.number;
        Ensemble cluster = etcd.found(id, data, members);
        for (long left = plot.pick(List.of(0L, 1L, missing, missing + 3, missing + 20));
                left > 0;
                left--) {
            etcd.write(cluster);
        }
        if (plot.oneIn(3)) {
            etcd.compact(cluster, 0);
        }
        plot.tell(
                "cluster %x of %s goes from revision %d to %d, compacted at %d"
                        .formatted(id, members, first, data.head.number, data.compacted));
    }

    private void split(Machine machine) {
        FakeDatabase data = machine.data().copy();
        data.term++;
        found(machine.cluster.id, data, List.of(machine));
    }

    private void stop(Machine machine, int millis) {
        etcd.stop(machine);
        later(millis, machine + " starts", () -> machine.up = true);
    }

    private void isolate(Machine machine, int millis) {
        machine.stale = machine.data().copy();
        later(millis, machine + " reaches its peers", () -> machine.stale = null);
    }

    private void demote(Machine machine, int millis) {
        if (machine.cluster.members.stream().filter(each -> !each.learner).count() > 2) {
            machine.stops++;
            machine.learner = true;
            later(2 * millis, machine + " votes", () -> machine.learner = false);
        }
    }

    private static void change(Ensemble cluster, Consumer<FakeDatabase> change) {
        if (cluster.takesWrites()) {
            cluster.data.index++;
            change.accept(cluster.data);
        }
    }

    private void disarm(Ensemble cluster) {
        if (cluster.hasQuorum() && !cluster.data.alarms.isEmpty()) {
            cluster.data.index++;
            if (etcd.version.startsWith("3.5.") && plot.oneIn(2)) {
                plot.tell("only a NOSPACE alarm is disarmed, after which etcd 3.5 ignores a fence");
                cluster.data.alarms.removeIf(alarm -> alarm.getAlarm() == AlarmType.NOSPACE);
                cluster.data.ignored.addAll(cluster.data.alarms);
            } else {
                cluster.data.alarms.clear();
            }
            cluster.disarmedMillis = plot.millis();
            etcd.write(cluster);
        }
    }

    private void crash(Seat seat, int millis) {
        seat.crash();
        later(millis, seat + " starts", seat::start);
    }

    private void later(int millis, String line, Runnable repair) {
        plot.scheduler.after(
                millis,
                () -> {
                    if (!plot.over) {
                        plot.disturb(line);
                        repair.run();
                        etcd.listener.run();
                    }
                });
    }
}
