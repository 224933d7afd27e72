package io.leme.bench.verify.store;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs all checks of a history.
final class HistoryChecks {
    private HistoryChecks() {}

    static List<GuaranteeViolation> violations(History history) {
        var keys = new RecordedKeySpace(history);
        var firstSeen = new FirstSeenTimes(history);
        return Stream.of(
                        new LinearizabilityCheck(history, keys, firstSeen).run(),
                        new WatchCheck(history, keys).run(),
                        new LeaseCheck(history, keys, firstSeen).run(),
                        new LockCheck(history, keys).run())
                .flatMap(List::stream)
                .toList();
    }

    /// Checks that a restored cluster began with the keys of some revision of the history. Leases
    /// may have expired since the restore, each with a revision of its own.
    ///
    /// @param leastRevision which the snapshot has to contain
    static Optional<GuaranteeViolation> restoreViolation(
            History history, long leastRevision, RangeResponse restored) {
        var keys = new RecordedKeySpace(history);
        long revision = restored.getHeader().getRevision();
        long least = Math.max(leastRevision, history.baseRevision());
        for (long saved = Math.min(revision, history.lastRevision()); saved >= least; saved--) {
            List<KeyValue> then = keys.at(saved, KeySpan.ALL);
            List<KeyValue> lost =
                    then.stream().filter(kv -> !restored.getKvsList().contains(kv)).toList();
            long expired = lost.stream().mapToLong(KeyValue::getLease).distinct().count();
            if (then.containsAll(restored.getKvsList())
                    && lost.stream().allMatch(kv -> kv.getLease() != 0)
                    && saved + expired == revision) {
                return Optional.empty();
            }
        }
        return Optional.of(
                Guarantee.SNAPSHOTS.broken(
                        System.nanoTime(),
                        "no revision from %d on had the restored keys: %s"
                                .formatted(least, MessageText.of(restored))));
    }
}
