package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.FaultyMember;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Chooses the members that faults affect. Half of the choices are the leader, whose failure is the
/// most likely to expose a bug.
record Victims(FaultyCluster cluster) {

    /// A fault of a member that was claimed for it.
    interface MemberFault {
        /// @return the remedy
        Fault.Step begin(FaultyMember member) throws IOException, InterruptedException;
    }

    /// The members that no fault has claimed.
    List<FaultyMember> free() {
        return cluster.members().stream().filter(member -> !member.isClaimed()).toList();
    }

    Optional<FaultyMember> leader() {
        return cluster.leader();
    }

    /// The leader, or any of the candidates.
    Optional<FaultyMember> choose(List<FaultyMember> candidates, RandomGenerator random) {
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        FaultyMember any = candidates.get(random.nextInt(candidates.size()));
        return Optional.of(random.nextBoolean() ? leader().orElse(any) : any);
    }

    Optional<FaultyMember> claim(RandomGenerator random) {
        return choose(free(), random).filter(FaultyMember::tryClaim);
    }

    /// Begins a fault on one member, which stays claimed until the remedy has run.
    Optional<Fault> affectOne(RandomGenerator random, MemberFault fault)
            throws IOException, InterruptedException {
        return affect(claim(random).stream().toList(), fault);
    }

    /// Like [#affectOne], on all free members.
    Optional<Fault> affectAll(MemberFault fault) throws IOException, InterruptedException {
        return affect(free().stream().filter(FaultyMember::tryClaim).toList(), fault);
    }

    private static Optional<Fault> affect(List<FaultyMember> members, MemberFault fault)
            throws IOException, InterruptedException {
        var remedies = new ArrayList<Fault.Step>();
        for (FaultyMember member : members) {
            remedies.add(fault.begin(member));
        }
        Fault.Step remedy =
                () -> {
                    for (Fault.Step each : remedies) {
                        each.run();
                    }
                    members.forEach(FaultyMember::release);
                };
        return members.isEmpty() ? Optional.empty() : Optional.of(Fault.of(members, remedy));
    }
}
