package io.leme.store.ratis.health;

import io.leme.store.consensus.Health.DiskSpace;
import io.leme.store.consensus.Health.Part;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.ratis.health.HealthReport.Flag;
import io.leme.store.ratis.leadership.SchedulingDelay;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges one member from its [Vitals] and the reports of its peers.
///
/// A member is *sick* from the round in which a symptom has lasted long enough, until it has been
/// without one for a while and has caught up. There are three *ranks*: healthy; impaired, which is
/// sick but still commits and applies; and stuck, which hangs or is cut off. A member *steps aside*
/// only while a quorum of the others ranks above it.
///
/// A damaged member is impaired, and its repair needs a restart. It is *spared* for that only while
/// the others are a quorum that has caught up.
///
/// The verdicts depend on nothing but the arguments so far. Time is counted in rounds, so that a
/// pause of the process, however long, is one round.
///
/// Threads: one.
final class HealthJudge {
    /// A part hangs, and a log is slow, after so many rounds.
    static final int SYMPTOM_ROUNDS = 6;

    /// Fewer, because calls count as unanswered only after three rounds.
    static final int CUT_OFF_ROUNDS = 4;

    /// A member with a part that has stalled for so long is no replacement for another one. Less
    /// than [#SYMPTOM_ROUNDS], so that a stall that all share is known before anybody is sick.
    private static final int DOUBT_ROUNDS = 3;

    /// A member stays aside for so long without a healthy quorum, which may only have paused.
    static final int RETURN_ROUNDS = 4;

    /// Members that elect no leader in so many rounds are no healthy quorum, whatever they report.
    static final int ELECTION_ROUNDS = 20;

    /// A full disk raises the alarm after so long without a healthy quorum. Longer than
    /// [#RETURN_ROUNDS], because the alarm does not end by itself.
    static final int ALARM_ROUNDS = 10;

    /// Rounds without a symptom that end a sickness. They double with each relapse.
    static final int RECOVERY_ROUNDS = 10;

    static final int MAX_RECOVERY_ROUNDS = 120;
    private static final int RELAPSE_ROUNDS = 60;

    /// A damaged member stops after the others could spare it for so long. Its clients have left by
    /// then, and another damaged member has heard of it.
    static final int SPARED_ROUNDS = 4;

    /// A sync is slow if it takes [#SLOW_FACTOR] times as long as those of a quorum, and longer
    /// than this, which a sound rotating disk doesn't.
    private static final Duration SLOW_SYNC = Duration.ofMillis(25);

    private static final int SLOW_FACTOR = 4;

    private final long roundNanos;
    private final Map<Part, Long> stalledRounds = new EnumMap<>(Part.class);

    /// Of the last [#SYMPTOM_ROUNDS] rounds that had a sync.
    private final Deque<Long> syncNanos = new ArrayDeque<>(Collections.nCopies(SYMPTOM_ROUNDS, 0L));

    /// This member's applied index in the last [#SYMPTOM_ROUNDS] rounds.
    private final Deque<Long> appliedIndexes = new ArrayDeque<>();

    private Optional<Part> sick = Optional.empty();
    private Optional<Part> lastSick = Optional.empty();
    private boolean aside;
    private boolean stuck;
    private long sparedRounds;
    private long cutOffRounds;
    private long wellRounds;
    private long leaderlessRounds;
    private long roundsWithoutQuorum;
    private int recoveryRounds = RECOVERY_ROUNDS;

    /// What all healthy peers had applied by the round before.
    private long catchUpIndex = -1;

    /// @param report for the other members
    /// @param needsSync whether the disk should be timed even if nothing is written
    /// @param spared whether this member is damaged, and may stop for its repair
    record Judgment(Verdict verdict, HealthReport report, boolean needsSync, boolean spared) {}

    HealthJudge(Duration round) {
        roundNanos = round.toNanos();
    }

    /// Judges the next round.
    Judgment judge(Vitals own, PeerView peers) {
        record(own, peers);
        symptom(own, peers).ifPresentOrElse(this::fallSick, () -> recover(own));
        Optional<Part> hung =
                stalledRounds.keySet().stream().filter(part -> hangs(part, own)).findFirst();
        stuck = hung.isPresent() || hasSymptom(Part.NETWORK, own, peers);
        catchUpIndex =
                peers.reports().stream()
                        .filter(this::isReplacement)
                        .mapToLong(HealthReport::appliedIndex)
                        .min()
                        .orElse(-1);
        boolean healthyQuorum =
                peers.hasQuorumOf(this::isReplacement) && leaderlessRounds < ELECTION_ROUNDS;
        roundsWithoutQuorum = healthyQuorum ? 0 : roundsWithoutQuorum + 1;
        // A fault that is over starts nothing: members that shared it recover one after the other.
        boolean makesWay = sick.isPresent() && (aside || wellRounds == 0);
        aside = makesWay && roundsWithoutQuorum <= (aside ? RETURN_ROUNDS : 0);
        Set<Long> successors = makesWay ? successors(peers) : Set.of();
        sparedRounds = own.damaged() && isSpared(peers) ? sparedRounds + 1 : 0;
        HealthReport report = report(own, peers);
        return new Judgment(
                new Verdict(sick, hung, aside, successors, othersHaveRoom(peers)),
                report,
                report.has(Flag.COMPARES_SYNCS)
                        || peers.count(peer -> peer.has(Flag.COMPARES_SYNCS)) > 0,
                sparedRounds > SPARED_ROUNDS);
    }

    private void record(Vitals own, PeerView peers) {
        stalledRounds.keySet().retainAll(own.stalled());
        own.stalled().forEach(part -> stalledRounds.merge(part, 1L, Long::sum));
        long waitedNanos = stalledRounds.getOrDefault(Part.LOG, 0L) * roundNanos;
        if (waitedNanos > 0 || own.syncNanos().isPresent()) {
            syncNanos.removeFirst();
            syncNanos.addLast(Math.max(waitedNanos, own.syncNanos().orElse(0)));
        }
        appliedIndexes.addLast(own.appliedIndex());
        if (appliedIndexes.size() > SYMPTOM_ROUNDS) {
            appliedIndexes.removeFirst();
        }
        cutOffRounds = peers.isCutOff() ? cutOffRounds + 1 : 0;
        leaderlessRounds =
                peers.count(peer -> peer.has(Flag.KNOWS_LEADER)) > 0 ? 0 : leaderlessRounds + 1;
    }

    private Optional<Part> symptom(Vitals own, PeerView peers) {
        return Stream.concat(sick.stream(), Stream.of(Part.values()))
                .filter(part -> hasSymptom(part, own, peers))
                .findFirst();
    }

    /// A log that is sick already stays so while half of its syncs are half as slow, so that one at
    /// the limit does not come and go.
    private boolean hasSymptom(Part part, Vitals own, PeerView peers) {
        return switch (part) {
            case LOG ->
                    isSlow(
                            isSick(part) ? 2 * medianSyncNanos() : Collections.min(syncNanos),
                            own,
                            peers);
            case APPLY, RAFT -> hangs(part, own);
            case READS -> hangs(part, own) || own.readFailed();
            case LINEAGE -> false;
            case SPACE -> own.space() == DiskSpace.FULL;
            case FILES -> own.damaged();
            case NETWORK ->
                    cutOffRounds
                            >= CUT_OFF_ROUNDS
                                    * SchedulingDelay.patience(own.schedulingDelayNanos());
        };
    }

    /// The time of a sync includes several waits for a processor.
    private static boolean isSlow(long nanos, Vitals own, PeerView peers) {
        return nanos > SLOW_SYNC.toNanos() + SLOW_FACTOR * own.schedulingDelayNanos()
                && peers.isQuorum(peers.count(peer -> peer.syncNanos() < nanos / SLOW_FACTOR));
    }

    /// Raft's threads get twice the time, because a long task of theirs looks like a stall.
    private boolean hangs(Part part, Vitals own) {
        double rounds = SYMPTOM_ROUNDS * SchedulingDelay.patience(own.schedulingDelayNanos());
        return stalledRounds.getOrDefault(part, 0L) >= (part == Part.RAFT ? 2 * rounds : rounds);
    }

    private void fallSick(Part part) {
        if (sick.isEmpty()) {
            boolean relapse =
                    lastSick.equals(Optional.of(part))
                            && wellRounds < recoveryRounds + RELAPSE_ROUNDS;
            recoveryRounds =
                    relapse ? Math.min(2 * recoveryRounds, MAX_RECOVERY_ROUNDS) : RECOVERY_ROUNDS;
        }
        sick = Optional.of(part);
        lastSick = sick;
        wellRounds = 0;
    }

    private void recover(Vitals own) {
        wellRounds++;
        if (wellRounds >= recoveryRounds && own.appliedIndex() >= catchUpIndex && !isInDoubt()) {
            sick = Optional.empty();
        }
    }

    private boolean isSick(Part part) {
        return sick.equals(Optional.of(part));
    }

    private boolean isInDoubt() {
        return stalledRounds.values().stream().anyMatch(rounds -> rounds >= DOUBT_ROUNDS);
    }

    private boolean isReplacement(HealthReport peer) {
        return stuck
                ? peer.works()
                : peer.isFit() && (!isSick(Part.SPACE) || peer.has(Flag.HAS_ROOM));
    }

    /// Damaged members go one at a time, by their ids, and only while one member is intact. A
    /// leader first hands over, unless it hangs.
    private boolean isSpared(PeerView peers) {
        long recent = appliedIndexes.getFirst();
        return (stuck || !peers.leads())
                && leaderlessRounds == 0
                && peers.hasQuorumOf(peer -> peer.works() && peer.appliedIndex() >= recent)
                && peers.count(peer -> peer.works() && !peer.has(Flag.DAMAGED)) > 0
                && peers.count(peer -> peer.has(Flag.DAMAGED) && peer.member() < peers.self()) == 0;
    }

    /// A successor needs a quorum, but not a healthy one. This member is part of it if only its
    /// state is sick, because it still replicates then.
    private Set<Long> successors(PeerView peers) {
        boolean replicates =
                isSick(Part.APPLY) || isSick(Part.READS) || (isSick(Part.FILES) && !stuck);
        int ownVotes = replicates ? peers.ownVotes() : 0;
        return peers.reports().stream()
                .filter(this::isReplacement)
                .filter(peer -> peers.isQuorum(ownVotes + peers.votesFor(peer)))
                .map(HealthReport::member)
                .collect(Collectors.toSet());
    }

    /// Disks that are known to be short of space count at once, because equal disks fill together.
    private boolean othersHaveRoom(PeerView peers) {
        long shortOfSpace = peers.count(peer -> !peer.has(Flag.HAS_ROOM));
        return roundsWithoutQuorum < ALARM_ROUNDS
                && peers.isQuorum(peers.voters().size() - peers.ownVotes() - shortOfSpace);
    }

    /// Reports the latest sync if it is above the median, so that a slowdown that all share is
    /// known before anybody is sick.
    private HealthReport report(Vitals own, PeerView peers) {
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        if (peers.votes()) {
            flags.add(Flag.VOTES);
        }
        if (!isInDoubt() && !isSick(Part.NETWORK) && !stuck) {
            flags.add(sick.isEmpty() ? Flag.HEALTHY : Flag.IMPAIRED);
        }
        if (own.damaged()) {
            flags.add(Flag.DAMAGED);
        }
        if (peers.leader().isPresent()) {
            flags.add(Flag.KNOWS_LEADER);
        }
        if (peers.leads()) {
            flags.add(Flag.LEADS);
        }
        if (own.space() == DiskSpace.ENOUGH) {
            flags.add(Flag.HAS_ROOM);
        }
        if (isSick(Part.LOG) || isSlow(syncNanos.getLast(), own, peers)) {
            flags.add(Flag.COMPARES_SYNCS);
        }
        long nanos = Math.max(medianSyncNanos(), syncNanos.getLast());
        return new HealthReport(peers.self(), flags, nanos, own.appliedIndex(), peers.unreached());
    }

    private long medianSyncNanos() {
        return syncNanos.stream().sorted().toList().get(SYMPTOM_ROUNDS / 2);
    }
}
