package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.TxnRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks that only the holder of the lock wrote the guarded key, whether or not it got a response.
///
/// A client writes that key if it was given the lock and its own key still exists, which then has
/// to be the oldest of the lock. The fencing token is the revision that created it, and that of the
/// oldest key never falls. So tokens increase from holder to holder, and no writes of two holders
/// interleave.
record LockCheck(RecordedHistory history) {
    /// A write of the guarded key that has taken effect.
    record GuardedWrite(KvCall call, long revision) {
        ByteString lockKey() {
            return call.request().getCompare(0).getKey();
        }
    }

    void run(List<GuaranteeViolation> found) {
        for (GuardedWrite write : guardedWrites()) {
            Optional<ByteString> holder = queueAt(write.revision()).stream().findFirst();
            if (!holder.equals(Optional.of(write.lockKey()))) {
                String name = holder.map(ByteString::toStringUtf8).orElse("nobody");
                String text = "%s held the lock at revision %d, when %s";
                long nanos = write.call.returned();
                found.add(Guarantee.LOCKS.broken(nanos, text, name, write.revision, write.call));
            }
        }
    }

    /// Finds the request of each write by its value, which is unique.
    List<GuardedWrite> guardedWrites() {
        Map<ByteString, KvCall> byValue = new HashMap<>();
        for (KvCall call : history.all(KvCall.class)) {
            TxnRequest txn = call.request();
            if (txn.getCompareCount() > 0 && KeyLayout.isLockKey(txn.getCompare(0).getKey())) {
                byValue.put(txn.getSuccess(0).getRequestPut().getValue(), call);
            }
        }
        var writes = new ArrayList<GuardedWrite>();
        for (Commit commit : history.changes()) {
            KvCall call = byValue.get(commit.events().getFirst().getKv().getValue());
            if (call != null) {
                writes.add(new GuardedWrite(call, commit.revision()));
            }
        }
        return writes;
    }

    /// The keys of the lock at a revision: that of its holder, and then those of the waiters.
    List<ByteString> queueAt(long revision) {
        return history.at(revision, KeySpan.ofPrefix(KeyLayout.LOCK + "/")).stream()
                .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                .map(KeyValue::getKey)
                .toList();
    }
}
