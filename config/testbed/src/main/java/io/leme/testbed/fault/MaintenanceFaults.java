package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The maintenance of a running cluster. These calls may fail under the other faults.
final class MaintenanceFaults {
    private final Victims victims;
    private final Path directory;
    private final AtomicReference<@Nullable SavedSnapshot> snapshot = new AtomicReference<>();
    private int snapshots;

    MaintenanceFaults(Victims victims, Path directory) {
        this.victims = victims;
        this.directory = directory;
    }

    Optional<Fault> moveLeader(RandomGenerator random) {
        Optional<FaultyMember> leader = victims.leader();
        List<FaultyMember> others = new ArrayList<>(victims.free());
        leader.ifPresent(others::remove);
        if (leader.isEmpty() || others.isEmpty()) {
            return Optional.empty();
        }
        FaultyMember next = others.get(random.nextInt(others.size()));
        var calls = new MemberCalls(leader.get());
        return Optional.of(
                Fault.inBackground(leader.get() + " to " + next, () -> calls.moveLeaderTo(next)));
    }

    Optional<Fault> defragment(RandomGenerator random) {
        var request = DefragmentRequest.getDefaultInstance();
        return victims.choose(victims.free(), random)
                .map(MemberCalls::new)
                .map(calls ->
                        Fault.inBackground(
                                calls.member(),
                                () -> calls.call(MaintenanceGrpc.getDefragmentMethod(), request)));
    }

    Optional<Fault> saveSnapshot(RandomGenerator random) {
        for (FaultyMember member : victims.choose(victims.free(), random).stream().toList()) {
            var calls = new MemberCalls(member);
            Optional<RangeResponse> before = calls.read(true).value();
            if (before.isPresent()) {
                Path file = directory.resolve(member + "-" + snapshots++ + ".db");
                var saved = new SavedSnapshot(file, before.get().getHeader().getRevision());
                return Optional.of(
                        Fault.inBackground(
                                member,
                                () -> {
                                    if (calls.saveSnapshot(file)) {
                                        snapshot.set(saved);
                                    }
                                }));
            }
        }
        return Optional.empty();
    }

    Optional<SavedSnapshot> snapshot() {
        return Optional.ofNullable(snapshot.get());
    }
}
