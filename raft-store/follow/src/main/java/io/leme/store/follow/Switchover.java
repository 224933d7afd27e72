package io.leme.store.follow;

import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SourceNotes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's part of a planned promotion, while writes wait: fences the source, copies what is
/// left, and takes over. Every step may be repeated, but only by the same leader. The model is in
/// `switchover.pml`.
record Switchover(Replica replica, SourceMember source, MetadataPoller metadata, Executor threads) {
    private static final Logger LOG = LoggerFactory.getLogger(Switchover.class);

    /// How long writes wait for the last comparison. A large store relies on that of the plan, and
    /// on the check of each event since.
    private static final Duration HASH_WAIT = Duration.ofMillis(250);

    private static final long MAX_HASHED_BYTES = 10 << 20;

    void run(FollowState attempt) {
        FollowState next;
        try {
            next = fenceAndDrain(attempt);
        } catch (FollowException refused) {
            next = attempt.aborted(FollowException.describe(refused));
        }
        replica.move(attempt, next);
    }

    private FollowState fenceAndDrain(FollowState attempt) {
        requireTimeLeft();
        LOG.info(
                "fencing the source with a CORRUPT alarm for member {}",
                Long.toUnsignedString(attempt.fence().id()));
        source.raise(attempt.fence());
        var comparison = new KeyComparison(replica, source);
        var refusesWrites = CompletableFuture.supplyAsync(source::refusesWrites, threads);
        var users = CompletableFuture.supplyAsync(source::authStatus, threads);
        var status = CompletableFuture.supplyAsync(source::followStatus, threads);
        var size = CompletableFuture.supplyAsync(source::status, threads);
        // Of two standbys that take over at once, at least one sees the other's fence.
        List<MemberAlarm> alarms = source.alarms();
        if (alarms.stream().anyMatch(attempt.fence()::isOfOtherFollower)) {
            replica.note(notes -> notes.withRival(SourceNotes.Rival.FENCING));
        }
        requireNoOtherAlarm(alarms, attempt.fence());
        if (!alarms.contains(attempt.fence().alarm()) || !Waits.result(refusesWrites)) {
            throw new FollowException("the fence does not stop the writes of the source");
        }
        long last = source.header().getRevision();
        if (!replica.awaitRevision(attempt, last, Replica.TIMEOUT)) {
            throw new FollowException(
                    "revision " + last + " of the source has not arrived in time");
        }
        long hashedNanos = replica.nanos();
        Optional<CompletableFuture<Long>> hashes =
                Waits.result(size).getDbSizeInUse() <= MAX_HASHED_BYTES
                        ? Optional.of(
                                CompletableFuture.supplyAsync(
                                        () -> comparison.compareHashes(last), threads))
                        : Optional.empty();
        metadata.copyAllLeases();
        metadata.copyUsers(Waits.result(users));
        String outcome =
                hashes.filter(it ->
                                replica.endsWithin(it, HASH_WAIT.minus(replica.since(hashedNanos))))
                        .map(it -> "the hashes are equal at revision " + Waits.result(it))
                        .orElse("the keys were compared for the plan, and each event since");
        if (!source.refusesWrites() || source.header().getRevision() != last) {
            throw new FollowException("the fence was removed during the promotion");
        }
        requireTimeLeft();
        return attempt.withSource(
                        attempt.source().withPromotions(Waits.result(status).getPromotions()))
                .promoted(last, outcome);
    }

    /// NOSPACE counts too, because etcd 3.5 forgets a fence when that alarm is disarmed.
    static void requireNoOtherAlarm(List<MemberAlarm> alarms, Fence own) {
        for (MemberAlarm alarm : alarms) {
            if (!own.covers(alarm)) {
                throw new FollowException(
                        Fence.isFence(alarm)
                                ? SourceMonitor.FENCED_BY_OTHER
                                : "the source has a "
                                        + alarm.kind().etcdName()
                                        + " alarm, which has to be resolved first");
            }
        }
    }

    /// For a process that was suspended, and wakes before its timer does.
    private void requireTimeLeft() {
        if (replica.attemptAge().compareTo(Promotion.TIMEOUT) > 0) {
            throw new FollowException(Promotion.TIMED_OUT);
        }
    }
}
