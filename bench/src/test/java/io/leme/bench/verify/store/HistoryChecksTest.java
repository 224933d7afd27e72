package io.leme.bench.verify.store;

import static io.leme.bench.verify.store.HistoryScript.delete;
import static io.leme.bench.verify.store.HistoryScript.progress;
import static io.leme.bench.verify.store.HistoryScript.put;
import static io.leme.bench.verify.store.HistoryScript.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.Anomaly;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Each test has a history that is allowed, and then makes it wrong.
class HistoryChecksTest {
    private static final KeySpan LEASED = KeySpan.ofPrefix(KeyLayout.LEASED);

    private final HistoryScript script = new HistoryScript();

    @Test
    void onlyASerializableReadMayBeStale() {
        script.call(put("data/a", "1", 0));
        script.readAt(1, range(KeySpan.ALL.range().setSerializable(true)));
        assertCorrect();

        script.readAt(1, range(KeySpan.ALL.range()));
        assertBroken("linearizability", "revision 2 was seen");
    }

    @Test
    void aReadShowsTheKeysOfItsRevision() {
        TxnResponse empty = script.apply(range(KeySpan.ALL.range()));
        script.call(put("data/a", "1", 0));
        script.call(range(KeySpan.ALL.range()));
        assertCorrect();

        script.answer(
                range(KeySpan.ALL.range().setSerializable(true)),
                empty.toBuilder().setHeader(HistoryScript.header(2)).build());
        assertBroken("linearizability", "expected");
    }

    @Test
    void aWriteThatFailedTakesEffectAtMostOnce() {
        script.fail(put("data/a", "1", 0), "timed out");
        script.fail(put("data/a", "never", 0), "timed out");
        script.apply(put("data/a", "1", 0));
        assertCorrect();

        script.apply(put("data/a", "1", 0));
        assertBroken("linearizability", "applied twice");
    }

    @Test
    void aDeletionNeedsARequestThatWasSentBeforeIt() {
        TxnRequest deletion = delete(KeySpan.ofPrefix(KeyLayout.DATA));
        script.fail(deletion, "timed out");
        script.call(put("data/a", "1", 0));
        script.apply(deletion);
        script.call(put("data/a", "2", 0));
        assertCorrect();

        script.apply(deletion);
        script.fail(deletion, "timed out");
        assertBroken("linearizability", "no matching request");
    }

    @Test
    void onlyWhatWasCompactedIsRefusedAsCompacted() {
        script.call(put("data/a", "1", 0));
        script.compact(2);
        script.fail(range(KeySpan.ALL.range().setRevision(1)), "revision has been compacted");
        assertCorrect();

        script.fail(range(KeySpan.ALL.range().setRevision(2)), "revision has been compacted");
        assertBroken("linearizability", "this revision exists");
    }

    @Test
    void progressDoesNotOvertakeEvents() {
        script.call(put("data/a", "1", 0));
        script.call(put("data/a", "2", 0));
        script.watch(script.events(2), progress(2), script.events(3), progress(3));
        assertCorrect();

        script.watch(script.events(2), progress(3), script.events(3));
        assertBroken("watches", "expected the revisions [3]");
    }

    @Test
    void anEventComesOnceAndWithTheOthersOfItsRevision() {
        script.call(put("data/a", "1", 0).toBuilder().mergeFrom(put("data/b", "2", 0)).build());
        WatchResponse both = script.events(2);
        script.watch(both);
        assertCorrect();

        script.watch(both, both);
        script.watch(
                both.toBuilder().removeEvents(1).build(), both.toBuilder().removeEvents(0).build());
        assertThat(HistoryChecks.violations(script.history()))
                .extracting(GuaranteeViolation::guarantee)
                .containsExactly(Guarantee.WATCHES, Guarantee.WATCHES);
    }

    @Test
    void aWatchEndsAsCompactedOnlyAfterACompaction() {
        script.call(put("data/a", "1", 0));
        script.call(put("data/a", "2", 0));
        WatchResponse compacted =
                WatchResponse.newBuilder().setCanceled(true).setCompactRevision(3).build();
        script.compact(3);
        script.watch(compacted);
        assertCorrect();

        script.watch(script.events(2), compacted);
        assertBroken("watches", "not compacted");
    }

    @Test
    void aLeaseLastsAsLongAsWasPromised() {
        script.lease(7, 1);
        script.call(put("leased/a", "1", 7));
        script.apply(delete(LEASED));
        script.lease(8, 100);
        script.call(put("leased/a", "2", 8));
        assertCorrect();

        script.apply(delete(LEASED));
        assertBroken("leases", "before its TTL expired");
    }

    @Test
    void onlyAReleasedLeaseIsGoneEarly() {
        script.lease(7, 100);
        script.leaseFact(7, Kind.RELEASED, 0);
        script.leaseFact(7, Kind.GONE, 0);
        assertCorrect();

        script.lease(8, 100);
        script.leaseFact(8, Kind.GONE, 0);
        script.leaseFact(8, Kind.RELEASED, 0);
        assertBroken("leases", "lease 8 was reported gone");
    }

    @Test
    void anIdIsGrantedOnce() {
        script.leaseFact(7, Kind.GRANTED, 0);
        assertCorrect();

        script.leaseFact(7, Kind.GRANTED, 0);
        assertThat(HistoryChecks.violations(script.history()))
                .extracting(GuaranteeViolation::text)
                .containsOnly("lease 7 was granted twice");
    }

    @Test
    void aRevokedLeaseGetsNoKey() {
        script.leaseFact(7, Kind.REVOKED, 1);
        assertCorrect();

        script.call(put("leased/a", "1", 7));
        assertBroken("leases", "had ended before");
    }

    @Test
    void aRevokedLeaseKeepsNoKey() {
        script.call(put("leased/a", "1", 7));
        assertCorrect();

        script.leaseFact(7, Kind.REVOKED, 2);
        assertBroken("leases", "kept keys after its revocation");
    }

    @Test
    void aLeaseEndsWithAllItsKeys() {
        script.lease(7, 1);
        script.call(put("leased/a", "1", 7));
        script.call(put("leased/b", "2", 7));
        assertCorrect();

        script.apply(delete(KeySpan.of(KeyLayout.bytes("leased/a"))));
        assertBroken("leases", "had other keys");
    }

    @Test
    void aLockIsHeldByItsOldestKey() {
        script.apply(put("lock/7", "", 7));
        script.apply(put("lock/8", "", 8));
        script.call(guardedBy("lock/7"));
        assertCorrect();

        script.call(guardedBy("lock/8"));
        assertBroken("locks", "lock/7 held the lock");
    }

    @Test
    void aGuardedWriteWithoutAResponseNeedsTheLockToo() {
        script.apply(put("lock/7", "", 7));
        script.apply(put("lock/8", "", 8));
        script.fail(guardedBy("lock/8"), "timed out");
        assertCorrect();

        script.apply(guardedBy("lock/8"));
        assertBroken("locks", "lock/7 held the lock");
    }

    @Test
    void aWriteThatRestRefusedTakesNoEffect() {
        script.failOverRest(put("data/a", "1", 0), Code.UNKNOWN);
        script.apply(put("data/a", "1", 0));
        script.failOverRest(put("data/a", "2", 0), Code.RESOURCE_EXHAUSTED);
        assertCorrect();
        script.apply(put("data/a", "2", 0));
        assertBroken("linearizability", "no matching request");
    }

    @Test
    void anAbandonedWriteReplacesALaterOneOnlyIfItHadBeenSent() {
        script.sendToStore("sent");
        script.abandon("impatient/a", "sent");
        script.abandon("impatient/a", "kept");
        script.pass(AbandonedWriteCheck.GRACE);
        script.call(put("impatient/a", "later", 0));
        script.apply(put("impatient/a", "sent", 0));
        script.sendToStore("kept");
        assertCorrect();
        script.apply(put("impatient/a", "kept", 0));
        assertBroken("abandoned writes", "was sent after its call had ended");
    }

    @Test
    void aSecondLeaderHasToWaitForTheEndOfTheFirstLease() {
        script.lease(7, 20);
        script.lease(8, 1000);
        script.lease(9, 1000);
        script.apply(put("election/7", "a", 7));
        script.apply(put("election/8", "b", 8));
        script.apply(put("election/9", "c", 9));
        script.grantTenure("election/7", 7, 2);
        script.pass(Duration.ofNanos(20));
        script.apply(delete(KeySpan.of(KeyLayout.bytes("election/7"))));
        script.grantTenure("election/8", 8, 3);
        assertCorrect();
        script.grantTenure("election/9", 9, 4);
        assertBroken("locks", "held twice");
    }

    @Test
    void fencingTokensRise() {
        script.lease(7, 1000);
        script.lease(8, 1000);
        script.apply(put("mutex/7", "", 7));
        script.apply(put("mutex/8", "", 8));
        script.grantTenure("mutex/8", 8, 3);
        script.leaseFact(8, Kind.RELEASED, 0);
        script.grantTenure("mutex/7", 7, 2);
        assertBroken("locks", "has not risen");
    }

    @Test
    void aFencingTokenIsTheRevisionThatCreatedItsKey() {
        script.apply(put("mutex/7", "", 7));
        script.apply(put("mutex/7", "", 7));
        script.grantTenure("mutex/7", 7, 2);
        assertCorrect();
        script.grantTenure("mutex/7", 7, 3);
        assertBroken("locks", "has not created the key");
    }

    @Test
    void aWaiterMayLoseItsKeyButNotAHolder() {
        TxnRequest leave = delete(KeySpan.of(KeyLayout.bytes("mutex/7")));
        script.lease(7, 1000);
        script.apply(put("mutex/7", "", 7));
        script.apply(leave);
        script.apply(put("mutex/7", "", 7));
        script.grantTenure("mutex/7", 7, 4);
        assertCorrect();
        script.apply(leave);
        assertBroken("locks", "neither released nor expired");
    }

    @Test
    void onlyThePresentValueOfTheOldestKeyIsNamedAsTheLeader() {
        script.apply(put("election/7", "a", 7));
        script.apply(put("election/8", "b", 8));
        script.seeLeader("election/7", 2, "a", 0);
        script.apply(put("election/7", "c", 7));
        script.seeLeader("election/7", 2, "c", 2);
        assertCorrect();
        script.seeLeader("election/7", 2, "a", 0);
        script.seeLeader("election/8", 3, "b", 0);
        script.seeLeader("election/7", 2, "c", 3);
        assertThat(HistoryChecks.violations(script.history()))
                .extracting(GuaranteeViolation::guarantee)
                .containsExactly(Guarantee.LOCKS, Guarantee.LOCKS, Guarantee.LOCKS);
    }

    @Test
    void aGapHidesNoAcknowledgedWrite() {
        script.gap();
        script.call(put("data/a", "1", 0));
        script.gap();
        script.call(range(KeySpan.ALL.range()));
        script.watch(progress(2), script.events(3), progress(4));
        assertCorrect();

        var written = ResponseOp.newBuilder().setResponsePut(PutResponse.getDefaultInstance());
        script.answer(put("data/a", "2", 0), Transactions.of(HistoryScript.header(4), written));
        assertBroken("linearizability", "the history has another write");
    }

    @Test
    void aRestoredClusterHasARevisionThatTheSnapshotMayHave() {
        script.call(put("data/a", "1", 0));
        RangeResponse atTwo =
                script
                        .apply(range(KeySpan.ALL.range()))
                        .getResponses(0)
                        .getResponseRange()
                        .toBuilder()
                        .setHeader(HistoryScript.header(2))
                        .build();
        script.call(put("data/b", "2", 0));

        assertThat(HistoryChecks.restoreViolation(script.history(), 2, atTwo)).isEmpty();
        assertThat(HistoryChecks.restoreViolation(script.history(), 3, atTwo)).isPresent();
        assertThat(
                        HistoryChecks.restoreViolation(
                                script.history(), 2, atTwo.toBuilder().clearKvs().build()))
                .isPresent();
    }

    @Test
    void everyAnomalyIsInjectedAndDetected() {
        script.lease(7, 1);
        script.call(put("leased/a", "1", 7));
        script.apply(delete(LEASED));
        script.call(range(KeySpan.ALL.range()));
        script.watch(script.events(2), script.events(3));
        script.gap();
        script.lease(8, 0);
        script.apply(put("lock/8", "", 8));
        script.apply(put("lock/9", "", 9));
        script.call(guardedBy("lock/8"));
        script.apply(delete(KeySpan.of(KeyLayout.bytes("lock/8"))));
        script.call(guardedBy("lock/9"));
        for (int lease = 10; lease <= 11; lease++) {
            String key = "mutex/" + lease;
            script.lease(lease, 1000);
            long token = script.apply(put(key, "", lease)).getHeader().getRevision();
            script.grantTenure(key, lease, token);
            script.seeLeader(key, token, "", 0);
            script.leaseFact(lease, Kind.RELEASED, 0);
            script.apply(delete(KeySpan.of(KeyLayout.bytes(key))));
            script.pass(Duration.ofNanos(1));
            script.sendToStore(key);
            script.callOverRest(put("impatient/a", key, 0));
        }
        script.callOverRest(range(KeySpan.ALL.range()));
        assertCorrect();

        var random = new SplittableRandom(1);
        for (Anomaly anomaly : StoreAnomalies.ALL) {
            assertThat(anomaly.isDetected(script.history(), HistoryChecks::violations, random))
                    .as(anomaly.name())
                    .contains(true);
        }
    }

    private static TxnRequest guardedBy(String lockKey) {
        var exists =
                Compare.newBuilder()
                        .setKey(KeyLayout.bytes(lockKey))
                        .setResult(Compare.CompareResult.GREATER)
                        .setVersion(0);
        return put(KeyLayout.GUARDED, lockKey, 0).toBuilder().addCompare(exists).build();
    }

    private void assertCorrect() {
        assertThat(HistoryChecks.violations(script.history())).isEmpty();
    }

    private void assertBroken(String check, String text) {
        assertThat(HistoryChecks.violations(script.history()))
                .singleElement()
                .satisfies(violation -> assertThat(violation.guarantee()).hasToString(check))
                .satisfies(violation -> assertThat(violation.text()).contains(text));
    }
}
