package io.leme.bench.verify.store;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.Recording;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs all checks of a history of keys.
public final class HistoryChecks {
    private HistoryChecks() {}

    /// Checks the final state and the history after the clients have stopped, and tests the checks.
    public static RecordedHistory check(Recording recording)
            throws IOException, InterruptedException {
        new FinalStateCheck(recording, recording.round()).run();
        return recording.check(HistoryChecks::violations, StoreAnomalies.ALL);
    }

    static List<GuaranteeViolation> violations(RecordedHistory history) {
        var firstSeen = new FirstSeenTimes(history);
        var found = new ArrayList<>(new LinearizabilityCheck(history, firstSeen).run());
        found.addAll(new LeaseCheck(history, firstSeen).run());
        new WatchCheck(history, found).run();
        new LockCheck(history).run(found);
        new TenureCheck(history, firstSeen, found).run();
        new AbandonedWriteCheck(history).run(found);
        return found;
    }

    /// The amount of data that the checks cover.
    public static String describe(RecordedHistory history) {
        Stream<Long> leases = history.all(LeaseFact.class).stream().map(LeaseFact::lease);
        return "%d revisions, %d watches, %d leases, %d writes under the lock"
                .formatted(
                        history.changes().size(),
                        history.all(WatchRecord.class).size(),
                        leases.distinct().count(),
                        new LockCheck(history).guardedWrites().size());
    }

    /// The amount of data that only the checks of a namespace cover.
    public static String describeGatewayClients(RecordedHistory history) {
        return "%d calls over REST, %d tenures, %d abandoned writes"
                .formatted(
                        history.all(KvCall.class).stream()
                                .filter(call -> call.overRest() && call.outcome().isAnswered())
                                .count(),
                        history.all(TenureCheck.Tenure.class).size(),
                        history.all(AbandonedWriteCheck.Abandonment.class).size());
    }

    /// Checks that a restored cluster began with the keys of some revision of the history. Leases
    /// may have expired since the restore, each with a revision of its own.
    ///
    /// @param leastRevision which the snapshot has to contain
    static Optional<GuaranteeViolation> restoreViolation(
            RecordedHistory history, long leastRevision, RangeResponse restored) {
        long revision = restored.getHeader().getRevision();
        long least = Math.max(leastRevision, history.baseRevision());
        for (long saved = Math.min(revision, history.lastRevision()); saved >= least; saved--) {
            List<KeyValue> then = history.at(saved, KeySpan.ALL);
            List<KeyValue> lost =
                    then.stream().filter(kv -> !restored.getKvsList().contains(kv)).toList();
            long expired = lost.stream().mapToLong(KeyValue::getLease).distinct().count();
            if (then.containsAll(restored.getKvsList())
                    && lost.stream().allMatch(kv -> kv.getLease() != 0)
                    && saved + expired == revision) {
                return Optional.empty();
            }
        }
        String text = "no revision from %d on had the restored keys: %s";
        return Optional.of(Guarantee.SNAPSHOTS.broken(System.nanoTime(), text, least, restored));
    }
}
