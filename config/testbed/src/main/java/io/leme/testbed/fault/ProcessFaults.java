package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.testbed.cluster.ShiftedClock;
import io.leme.testbed.cluster.StoreUnderTest;
import io.leme.wire.rpc.StatusResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Kills, stops and pauses members, and sets their clocks.
record ProcessFaults(StoreUnderTest store, Victims victims) {
    private static final List<Duration> CLOCK_OFFSETS =
            List.of(Duration.ofSeconds(5), Duration.ofHours(1), Duration.ofDays(400));

    /// A member reads the offset of its clock once a second.
    private static final Duration CLOCK_DELAY = Duration.ofMillis(1500);

    /// Bounds the wait for a purge, because other faults may stop all writes.
    private static final Duration LONGEST_ABSENCE = Duration.ofSeconds(8);

    /// Where the log is short, half of the members stay away until the others have purged it.
    Optional<Fault> kill(RandomGenerator random) throws IOException, InterruptedException {
        boolean outlastsPurge = random.nextBoolean() && victims.cluster().settings().purgesOften();
        return victims.affectOne(random, ProcessFaults::killUntilRemedy)
                .map(fault -> outlastsPurge ? untilPurge(fault) : fault);
    }

    private Fault untilPurge(Fault fault) {
        long purgedAt = lastIndex() + victims.cluster().settings().entriesUntilPurge();
        BooleanSupplier overdue = fault.lasting(LONGEST_ABSENCE).canEnd();
        return new Fault(
                fault.target(),
                () ->
                        overdue.getAsBoolean()
                                || !victims.cluster().hasConnectedQuorum()
                                || lastIndex() >= purgedAt,
                fault.remedy());
    }

    private long lastIndex() {
        return victims.free().stream()
                .flatMap(member -> new MemberCalls(member).status().stream())
                .mapToLong(StatusResponse::getRaftIndex)
                .max()
                .orElse(0);
    }

    Optional<Fault> killAll() throws IOException, InterruptedException {
        return victims.affectAll(ProcessFaults::killUntilRemedy);
    }

    private static Fault.Step killUntilRemedy(FaultyMember member) {
        member.process().kill();
        return member::start;
    }

    Optional<Fault> shutDown(RandomGenerator random) throws IOException, InterruptedException {
        return victims.affectOne(random, ProcessFaults::stopUntilRemedy);
    }

    /// Upgrades a member, or takes it back to the earlier release.
    Optional<Fault> changeRelease(RandomGenerator random) throws IOException, InterruptedException {
        return victims.affectOne(
                random,
                member -> {
                    boolean upgraded = member.program().equals(store.program());
                    member.setProgram(upgraded ? store.earlier().orElseThrow() : store.program());
                    return stopUntilRemedy(member);
                });
    }

    private static Fault.Step stopUntilRemedy(FaultyMember member) {
        member.process().requestStop();
        return () -> {
            member.process().close();
            member.start();
        };
    }

    Optional<Fault> pause(RandomGenerator random) throws IOException, InterruptedException {
        return victims.affectOne(
                random,
                member -> {
                    member.process().pause();
                    return member.process()::resume;
                });
    }

    /// The member is not claimed, because it has to go on. Its clock jumps back at the end.
    Optional<Fault> shiftClock(RandomGenerator random) throws IOException {
        Duration distance = CLOCK_OFFSETS.get(random.nextInt(CLOCK_OFFSETS.size()));
        Duration offset = random.nextBoolean() ? distance : distance.negated();
        Optional<FaultyMember> victim = victims.choose(victims.free(), random);
        if (victim.isEmpty()) {
            return Optional.empty();
        }
        ShiftedClock clock = victim.get().clock();
        clock.shift(offset);
        String target = "%s by %+d s".formatted(victim.get(), offset.toSeconds());
        return Optional.of(Fault.of(target, () -> clock.shift(Duration.ZERO)).lasting(CLOCK_DELAY));
    }
}
