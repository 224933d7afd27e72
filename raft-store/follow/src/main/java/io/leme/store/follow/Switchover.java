package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.command.Alarm;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.error.StoreError;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseRevokeRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's part of a planned promotion, while writes wait: fences the source, copies what is
/// left, and takes over. Every step may be repeated, also by a new leader. The model is in
/// `switchover.pml`.
record Switchover(Replica replica, SourceMember source, MetadataPoller metadata, Executor threads) {
    private static final Logger LOG = LoggerFactory.getLogger(Switchover.class);

    /// How long writes wait for the last comparison. A large store relies on that of the plan, and
    /// on the check of each event since.
    private static final Duration HASH_WAIT = Duration.ofMillis(250);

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
        LOG.info(
                "fencing the source with a CORRUPT alarm for member {}",
                Long.toUnsignedString(attempt.fence().id()));
        source.raise(attempt.fence());
        var refusesWrites = CompletableFuture.supplyAsync(this::refusesWrites, threads);
        var alarms = CompletableFuture.supplyAsync(source::alarms, threads);
        var users = CompletableFuture.supplyAsync(source::authStatus, threads);
        long last = source.header().getRevision();
        long hashedNanos = replica.nanos();
        var hashes =
                CompletableFuture.supplyAsync(
                        () -> new KeyComparison(replica, source).compareHashes(0), threads);
        // Of two followers that take over at once, at least one sees the other's fence.
        requireNoOtherAlarm(Waits.result(alarms), attempt.fence());
        if (!Waits.result(alarms).contains(attempt.fence().alarm())
                || !Waits.result(refusesWrites)) {
            throw new FollowException("the fence does not stop the writes of the source");
        }
        if (!replica.awaitRevision(attempt, last, Replica.TIMEOUT)) {
            throw new FollowException(
                    "revision " + last + " of the source has not arrived in time");
        }
        metadata.forgetTtlsIfFew();
        metadata.copyLeases();
        metadata.copyUsers(Waits.result(users));
        return attempt.promoted(
                last,
                Waits.endsWithin(hashes, HASH_WAIT.minus(replica.since(hashedNanos)))
                        ? "the hashes are equal at revision " + Waits.result(hashes)
                        : "the hashes were equal in the plan, and writes did not wait for another comparison");
    }

    /// NOSPACE counts too, because etcd 3.5 forgets a fence when that alarm is disarmed.
    static void requireNoOtherAlarm(List<Alarm> alarms, Fence own) {
        for (Alarm alarm : alarms) {
            if (!own.covers(alarm)) {
                throw new FollowException(
                        Fence.isFence(alarm)
                                ? "another follower has fenced the source"
                                : "the source has a "
                                        + alarm.kind().etcdName()
                                        + " alarm, which has to be resolved first");
            }
        }
    }

    /// Tries a write that can't have an effect, because no lease has the id 0.
    private boolean refusesWrites() {
        try {
            source.read(LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.getDefaultInstance());
            return false;
        } catch (StatusRuntimeException refused) {
            if (SourceMember.isTransient(refused)) {
                throw refused;
            }
            return SourceMember.is(refused, StoreError.CORRUPT);
        }
    }
}
