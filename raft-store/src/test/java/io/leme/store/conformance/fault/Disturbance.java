package io.leme.store.conformance.fault;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Member;
import io.leme.testing.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// Does harm to members, drawn from a seed, and undoes it: `kill -9` and start, freeze and thaw,
/// SIGTERM and start, all killed at once. At most one member is down at a time, or all of them.
///
/// Between two faults it waits until the clients have made progress, not for a fixed time.
final class Disturbance {
    private static final Duration PROGRESS = Duration.ofMinutes(2);
    private static final int WRITES_BETWEEN = 200;

    /// What is done in a round, in an order and to members drawn from the seed.
    private static final List<Harm> ROUND =
            List.of(
                    Harm.KILL,
                    Harm.KILL,
                    Harm.KILL,
                    Harm.KILL,
                    Harm.FREEZE,
                    Harm.FREEZE,
                    Harm.TERMINATE,
                    Harm.KILL_ALL);

    private enum Harm {
        KILL,
        FREEZE,
        TERMINATE,
        KILL_ALL
    }

    private final Cluster cluster;
    private final Clients clients;
    private final SplittableRandom random;
    private final List<String> deeds = new ArrayList<>();

    Disturbance(Cluster cluster, Clients clients, long seed) {
        this.cluster = cluster;
        this.clients = clients;
        this.random = new SplittableRandom(seed);
    }

    /// Returns what was done. All members run afterwards.
    List<String> run(int rounds) {
        for (int round = 0; round < rounds; round++) {
            var harms = new ArrayList<>(ROUND);
            Collections.shuffle(harms, random);
            for (Harm harm : harms) {
                awaitProgress();
                disturb(harm);
            }
        }
        awaitProgress();
        return deeds;
    }

    private void awaitProgress() {
        long goal = clients.acknowledged() + WRITES_BETWEEN;
        Eventually.eventually(
                PROGRESS, "writes go on after " + deeds, () -> clients.acknowledged() >= goal);
    }

    private void disturb(Harm harm) {
        Member member = cluster.member(random.nextInt(cluster.members().size()));
        String name = member.settings().name();
        switch (harm) {
            case KILL -> {
                deeds.add("kill " + name);
                member.kill();
                awaitProgress();
                clients.startUnderLoad(List.of(member));
            }
            case FREEZE -> {
                deeds.add("freeze " + name);
                member.pause();
                try {
                    awaitProgress();
                } finally {
                    member.resume();
                }
            }
            case TERMINATE -> {
                deeds.add("terminate " + name);
                member.terminate();
                member.awaitEnd(PROGRESS);
                clients.startUnderLoad(List.of(member));
            }
            case KILL_ALL -> {
                deeds.add("kill all");
                cluster.members().forEach(Member::kill);
                clients.startUnderLoad(cluster.members());
            }
        }
    }
}
