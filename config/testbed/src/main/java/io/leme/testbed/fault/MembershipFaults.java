package io.leme.testbed.fault;

import io.leme.testbed.cluster.FaultyCluster;
import io.leme.testbed.cluster.FaultyMember;
import io.leme.testbed.cluster.FileDamage;
import io.leme.testbed.cluster.MemberCalls;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/// Replaces members and damages their files, one member at a time.
final class MembershipFaults {
    /// How long a damaged member that has started may answer clients.
    private static final Duration DAMAGED_SERVICE = Duration.ofSeconds(1);

    private static final Duration DAMAGED_START = Duration.ofSeconds(10);

    /// A member may have exited once because it has asked the others during an election.
    private static final int EXITS_UNTIL_STOPPED = 3;

    private final FaultyCluster cluster;
    private final Victims victims;
    private volatile boolean replacing;

    MembershipFaults(FaultyCluster cluster, Victims victims) {
        this.cluster = cluster;
        this.victims = victims;
    }

    /// The new member joins as a learner or as a voter, before or after the old one leaves.
    Optional<Fault> replace(RandomGenerator random) {
        boolean addsFirst = random.nextBoolean() || cluster.settings().size() == 1;
        boolean asLearner = random.nextBoolean();
        return claim(random)
                .map(leaving -> {
                    var change = new MembershipScript(cluster, leaving, asLearner);
                    return replacement(
                            leaving.name(),
                            () -> {
                                if (addsFirst) {
                                    change.add();
                                    change.remove();
                                } else {
                                    change.remove();
                                    change.add();
                                }
                            });
                });
    }

    /// The damaged member may refuse to start, end or fail requests, but give no wrong answer.
    Optional<Fault> flipBit(Function<FaultyMember, Path> folder, RandomGenerator random)
            throws IOException {
        Optional<FaultyMember> victim = claim(random);
        if (victim.isEmpty()) {
            return Optional.empty();
        }
        FaultyMember member = victim.get();
        member.process().kill();
        Optional<FileDamage> place = FileDamage.flipAnyBitIn(folder.apply(member), random);
        member.start();
        if (place.isEmpty()) {
            member.release();
            return Optional.empty();
        }
        var change = new MembershipScript(cluster, member, random.nextBoolean());
        return Optional.of(
                replacement(
                        member + ", " + place.get(),
                        () -> {
                            if (needsReplacement(member, place.get())) {
                                member.process().kill();
                                change.remove();
                                change.add();
                            } else {
                                member.release();
                            }
                        }));
    }

    /// Waits until the member can read all its data or has stopped, so the fault of one that does
    /// neither never ends. One that stops without naming a command is left to count as a crash. One
    /// that has not noticed the damage is replaced, because it could while another is damaged.
    private boolean needsReplacement(FaultyMember member, FileDamage damage)
            throws IOException, InterruptedException {
        var calls = new MemberCalls(member);
        if (!cluster.settings().store().containsFaults()) {
            Polling.until(DAMAGED_START, () -> !member.isAlive() || calls.read(true).isAnswered());
            member.process().awaitExit(DAMAGED_SERVICE);
            return true;
        }
        int exits = 0;
        while (!calls.read(false).isAnswered() || !calls.hash(0).isAnswered()) {
            if (!member.isAlive() && cluster.hasConnectedQuorum()) {
                if (++exits == EXITS_UNTIL_STOPPED) {
                    return member.namedCommand().isPresent();
                }
                member.start();
            }
            Thread.sleep(Polling.NORMAL);
        }
        return damage.remains();
    }

    private Optional<FaultyMember> claim(RandomGenerator random) {
        return replacing ? Optional.empty() : victims.claim(random);
    }

    private Fault replacement(String target, Fault.Step work) {
        replacing = true;
        return Fault.inBackground(
                target,
                () -> {
                    work.run();
                    replacing = false;
                });
    }
}
