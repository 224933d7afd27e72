package io.leme.client.grpc.channel;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides from the last rounds of probes which members the client avoids. Members are named by
/// their index. Not thread-safe.
///
/// Members are only compared with each other, so none is avoided if all are slow or none answers,
/// and at least one is always in use.
final class OutlierDetection {
    static final int WINDOW_ROUNDS = 8;
    static final int LOSSES_TO_LEAVE = 4;
    static final int MIN_PROBATION_ROUNDS = 10;
    static final int MAX_PROBATION_ROUNDS = 320;
    static final int MIN_HOLD_CHECKS = 10;
    private static final int MAX_HOLD_CHECKS = 80;

    /// The newest first.
    private final Deque<ProbeRound> rounds = new ArrayDeque<>();

    private final List<Probation> members;

    /// Checks for which a stall has to last before an avoided member is taken back early.
    private int holdChecks;

    /// Rounds since then in which the members in use have kept up under this client's load.
    private long calmRounds;

    enum EndpointStanding {
        IN_USE,
        /// Gets no new calls, until it has kept up for long enough.
        ON_PROBATION,
        /// Also loses its streams.
        SLOW,
        /// Also loses the requests that wait for it.
        STALLED
    }

    OutlierDetection(int memberCount) {
        this.members = Stream.generate(Probation::new).limit(memberCount).toList();
    }

    /// A round counts for probation when it leaves the window, because its probes have ended then.
    ProbeRound startRound(long now) {
        if (rounds.size() == WINDOW_ROUNDS) {
            ProbeRound oldest = rounds.removeLast();
            all().forEach(member -> members.get(member).count(keepsUp(oldest, member, now)));
        }
        if (!hasSuspect(now) && ++calmRounds >= WINDOW_ROUNDS) {
            holdChecks = 0;
        }
        ProbeRound round = new ProbeRound(now);
        rounds.addFirst(round);
        return round;
    }

    /// Whether a member in use has not kept up in a recent round.
    boolean hasSuspect(long now) {
        return all().anyMatch(member -> !isAvoided(member) && hasLost(member, now));
    }

    boolean isAvoided(int member) {
        return members.get(member).avoided;
    }

    /// Updates the standing of a member. If it stalls, and only avoided members do better, one of
    /// them is taken back early. Slowness is no reason for that, because it may come from this
    /// client's own load, which would follow it from member to member. A stall may too, so each one
    /// that follows at once has to last twice as long.
    EndpointStanding judge(int member, long now) {
        Probation probation = members.get(member);
        List<Integer> better = all().filter(other -> isBehind(member, other, now)).boxed().toList();
        List<Integer> farBetter =
                better.stream().filter(other -> stalls(member, other, now)).toList();
        probation.stalledChecks =
                probation.avoided || farBetter.isEmpty() ? 0 : probation.stalledChecks + 1;
        // A refusal does not come from load.
        int hold = rounds.stream().anyMatch(round -> round.isFailedBy(member)) ? 0 : holdChecks;
        if (probation.stalledChecks > hold && better.stream().allMatch(this::isAvoided)) {
            members.get(farBetter.get(0)).avoided = false;
            holdChecks = Math.min(MAX_HOLD_CHECKS, Math.max(MIN_HOLD_CHECKS, 2 * holdChecks));
            calmRounds = 0;
        }
        if (!better.stream().allMatch(this::isAvoided)) {
            probation.begin();
            return farBetter.isEmpty() ? EndpointStanding.SLOW : EndpointStanding.STALLED;
        }
        if (probation.isServed() && !hasLost(member, now)) {
            probation.avoided = false;
        }
        return probation.avoided ? EndpointStanding.ON_PROBATION : EndpointStanding.IN_USE;
    }

    /// Whether `member` has lost enough rounds to `other` since it last won one, including the last
    /// round that is decided.
    private boolean isBehind(int member, int other, long now) {
        int losses = 0;
        for (ProbeRound round : rounds) {
            if (round.loses(member, other, now)) {
                losses++;
            } else if (round.isAnsweredBy(member)
                    && (losses == 0 || round.loses(other, member, now))) {
                break;
            }
        }
        return losses >= LOSSES_TO_LEAVE;
    }

    private boolean stalls(int member, int other, long now) {
        return rounds.stream().anyMatch(round -> round.stalls(member, other, now));
    }

    private boolean hasLost(int member, long now) {
        return rounds.stream().anyMatch(round -> losesToAny(round, member, now));
    }

    private boolean keepsUp(ProbeRound round, int member, long now) {
        return round.isAnsweredBy(member) && !losesToAny(round, member, now);
    }

    private boolean losesToAny(ProbeRound round, int member, long now) {
        return all().anyMatch(other -> round.loses(member, other, now));
    }

    private IntStream all() {
        return IntStream.range(0, members.size());
    }

    /// Doubles with each relapse, because a slow disk shows only while there are writes.
    private static final class Probation {
        private boolean avoided;
        private int requiredRounds;
        private int goodRounds;
        private int stalledChecks;

        void begin() {
            if (!avoided) {
                int doubled = Math.min(MAX_PROBATION_ROUNDS, 2 * requiredRounds);
                requiredRounds = Math.max(MIN_PROBATION_ROUNDS, doubled);
            }
            avoided = true;
            goodRounds = 0;
        }

        void count(boolean keptUp) {
            goodRounds = keptUp ? goodRounds + 1 : 0;
            if (goodRounds >= requiredRounds + MAX_PROBATION_ROUNDS) {
                requiredRounds = 0;
            }
        }

        boolean isServed() {
            return goodRounds >= requiredRounds;
        }
    }
}
