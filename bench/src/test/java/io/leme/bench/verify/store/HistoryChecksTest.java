package io.leme.bench.verify.store;

import static io.leme.bench.verify.store.HistoryScript.delete;
import static io.leme.bench.verify.store.HistoryScript.progress;
import static io.leme.bench.verify.store.HistoryScript.put;
import static io.leme.bench.verify.store.HistoryScript.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.InjectedAnomaly;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchResponse;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Each test has a history that is allowed, and then makes it wrong.
class HistoryChecksTest {
    private static final KeySpan LEASED = KeySpan.ofPrefix(KeyLayout.LEASED);

    private final HistoryScript script = new HistoryScript();

    @Test
    void onlyASerializableReadMayBeStale() {
        script.call(put("data/a", "1", 0));
        script.readAt(1, range(KeyLayout.everything().setSerializable(true)));
        assertCorrect();

        script.readAt(1, range(KeyLayout.everything()));
        assertBroken("linearizability", "revision 2 was seen");
    }

    @Test
    void aReadShowsTheKeysOfItsRevision() {
        TxnResponse empty = script.apply(range(KeyLayout.everything()));
        script.call(put("data/a", "1", 0));
        script.call(range(KeyLayout.everything()));
        assertCorrect();

        script.answer(
                range(KeyLayout.everything().setSerializable(true)),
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
        script.fail(range(KeyLayout.everything().setRevision(1)), "revision has been compacted");
        assertCorrect();

        script.fail(range(KeyLayout.everything().setRevision(2)), "revision has been compacted");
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
                .extracting(GuaranteeViolation::check)
                .containsExactly("watches", "watches");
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
    void aGapHidesNoAcknowledgedWrite() {
        script.gap();
        script.call(put("data/a", "1", 0));
        script.gap();
        script.call(range(KeyLayout.everything()));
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
                        .apply(range(KeyLayout.everything()))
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
        script.call(range(KeyLayout.everything()));
        script.watch(script.events(2), script.events(3));
        script.gap();
        script.lease(8, 0);
        script.apply(put("lock/8", "", 8));
        script.apply(put("lock/9", "", 9));
        script.call(guardedBy("lock/8"));
        script.apply(delete(KeySpan.of(KeyLayout.bytes("lock/8"))));
        script.call(guardedBy("lock/9"));
        assertCorrect();

        assertThat(StoreAnomaly.injectAll(script.history(), new SplittableRandom(1)))
                .hasSameSizeAs(StoreAnomaly.values())
                .allMatch(InjectedAnomaly::detected);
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
                .satisfies(violation -> assertThat(violation.check()).isEqualTo(check))
                .satisfies(violation -> assertThat(violation.text()).contains(text));
    }
}
