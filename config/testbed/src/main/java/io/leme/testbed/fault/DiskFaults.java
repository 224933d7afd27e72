package io.leme.testbed.fault;

import io.leme.testbed.cluster.SyscallInjection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Slows the disks of members down, fills them, makes their syncs fail, and cuts their power.
final class DiskFaults {
    /// The last one stands for a disk that hangs.
    private static final List<Duration> SYNC_DELAYS =
            List.of(Duration.ofMillis(30), Duration.ofMillis(300), Duration.ofSeconds(5));

    /// Too slow for the clients, and too quick to be taken for a disk that hangs.
    private static final Duration LIMPING_SYNC = Duration.ofMillis(1800);

    private static final List<Long> LEFT_BYTES = List.of(0L, 1L << 16, 1L << 20);

    private final Victims victims;
    private int fullDisks;

    DiskFaults(Victims victims) {
        this.victims = victims;
    }

    Optional<Fault> slowDown(RandomGenerator random) throws IOException, InterruptedException {
        boolean limps =
                victims.cluster().settings().store().containsFaults() && random.nextInt(3) == 0;
        Duration delay = limps ? LIMPING_SYNC : SYNC_DELAYS.get(random.nextInt(SYNC_DELAYS.size()));
        return victims.affectOne(
                random, member -> SyscallInjection.delaySyncs(member, delay)::close);
    }

    Optional<Fault> failSyncs(RandomGenerator random) throws IOException, InterruptedException {
        boolean once = random.nextBoolean();
        return victims.affectOne(
                random,
                member -> {
                    member.allowExit();
                    return SyscallInjection.failSyncs(member, once)::close;
                });
    }

    Optional<Fault> fill(RandomGenerator random) throws IOException, InterruptedException {
        long left = LEFT_BYTES.get(random.nextInt(LEFT_BYTES.size()));
        return victims.affectOne(
                random,
                member -> {
                    member.allowExit();
                    member.disk().fill(left);
                    fullDisks++;
                    return () -> {
                        member.disk().free();
                        fullDisks--;
                    };
                });
    }

    boolean isAnyFull() {
        return fullDisks > 0;
    }

    /// Of one member or of all. Processes end only with the remedy, so that a cut can fall into a
    /// sync, and all disks fail at nearly the same time.
    Optional<Fault> cutPower(RandomGenerator random) throws IOException, InterruptedException {
        Victims.MemberFault cut =
                member -> {
                    member.disk().cutPower();
                    return () -> {
                        member.process().kill();
                        member.disk().restorePower();
                        member.start();
                    };
                };
        return random.nextBoolean() ? victims.affectAll(cut) : victims.affectOne(random, cut);
    }
}
