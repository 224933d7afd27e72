package io.leme.store.ratis.health;

import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Judges that exchange their reports in memory. They take their rounds in a random order, and
/// their syncs vary by half.
final class SimulatedMembers {
    private static final int SILENT_ROUNDS = 3;

    final List<Member> all;
    OptionalLong leader = OptionalLong.of(0);

    /// Whether the calls of the first member to the second are lost.
    BiPredicate<Long, Long> blocked = (_, _) -> false;

    private final Random random;
    private int round;

    SimulatedMembers(int size, long seed) {
        random = new Random(seed);
        all = LongStream.range(0, size).mapToObj(Member::new).toList();
        run(10);
    }

    Member get(int id) {
        return all.get(id);
    }

    void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            round++;
            List<Member> order = new ArrayList<>(all);
            Collections.shuffle(order, random);
            order.forEach(Member::judge);
        }
    }

    void isolate(long id) {
        blocked = blocked.or((from, to) -> from == id || to == id);
    }

    List<Long> aside() {
        return all.stream().filter(each -> each.verdict.aside()).map(each -> each.id).toList();
    }

    int timesAside() {
        return all.stream().mapToInt(each -> each.timesAside).sum();
    }

    final class Member {
        final long id;
        Set<Part> stalled = Set.of();
        long syncMillis = 2;
        long schedulingMillis;
        long appliedIndex = 100;
        DiskSpace space = DiskSpace.ENOUGH;
        boolean readsFail;
        boolean damaged;
        boolean spared;
        boolean idle;
        boolean votes = true;
        boolean earlierRelease;
        boolean probes;
        Verdict verdict = Verdict.ALONE;

        private final HealthJudge judge = new HealthJudge(Duration.ofMillis(500));
        private final Map<Long, HealthReport> reports = new HashMap<>();
        private final Map<Long, Integer> heard = new HashMap<>();
        private final Map<Long, Integer> answered = new HashMap<>();
        private HealthReport report;
        private int timesAside;

        private Member(long id) {
            this.id = id;
            report = HealthReport.assumed(id);
        }

        private void judge() {
            if (earlierRelease) {
                report = HealthReport.assumed(id);
                return;
            }
            HealthJudge.Judgment judgment = judge.judge(vitals(), view());
            timesAside += judgment.verdict().aside() && !verdict.aside() ? 1 : 0;
            verdict = judgment.verdict();
            probes = judgment.needsSync();
            spared = judgment.spared();
            report = HealthReport.decode(judgment.report().encode());
            for (Member other : all) {
                if (other.id != id && !blocked.test(id, other.id)) {
                    other.hear(report);
                    hear(other.report);
                    answered.put(other.id, round);
                }
            }
        }

        private void hear(HealthReport other) {
            reports.put(other.member(), other);
            heard.put(other.member(), round);
        }

        private Vitals vitals() {
            OptionalLong sync =
                    stalled.contains(Part.LOG) || (idle && !probes)
                            ? OptionalLong.empty()
                            : OptionalLong.of(syncMillis * random.nextLong(500_000, 1_500_000));
            return new Vitals(
                    stalled,
                    sync,
                    readsFail,
                    damaged,
                    space,
                    appliedIndex,
                    schedulingMillis * 1_000_000);
        }

        private PeerView view() {
            Set<Long> voters = all.stream().map(each -> each.id).collect(Collectors.toSet());
            Set<Long> unreached = new HashSet<>(voters);
            unreached.removeIf(other -> other == id || isRecent(answered, other));
            List<HealthReport> recent =
                    reports.values().stream()
                            .filter(each -> isRecent(heard, each.member()))
                            .toList();
            return new PeerView(id, leader, votes, voters, recent, unreached);
        }

        private boolean isRecent(Map<Long, Integer> rounds, long member) {
            return round - rounds.getOrDefault(member, 0) < SILENT_ROUNDS;
        }
    }
}
