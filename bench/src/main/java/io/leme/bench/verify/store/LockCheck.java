package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.GuaranteeViolation;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that only the holder of the lock wrote the guarded key, whether or not it got a response.
///
/// A client writes that key if it was given the lock and its own key still exists, which then has
/// to be the oldest of the lock. The fencing token is the revision that created it, and that of the
/// oldest key never falls. So tokens increase from holder to holder, and no writes of two holders
/// interleave.
record LockCheck(History history, RecordedKeySpace keys) {
    /// A write of the guarded key that has taken effect.
    record GuardedWrite(Call<TxnRequest, TxnResponse> call, long revision) {
        ByteString lockKey() {
            return call.request().getCompare(0).getKey();
        }
    }

    List<GuaranteeViolation> run() {
        return guardedWrites().stream().flatMap(write -> violation(write).stream()).toList();
    }

    /// Finds the request of each write by its value, which is unique.
    List<GuardedWrite> guardedWrites() {
        Map<ByteString, Call<TxnRequest, TxnResponse>> byValue = new HashMap<>();
        for (Call<TxnRequest, TxnResponse> call : history.kvCalls()) {
            TxnRequest txn = call.request();
            if (txn.getCompareCount() > 0 && KeyLayout.isLockKey(txn.getCompare(0).getKey())) {
                byValue.put(txn.getSuccess(0).getRequestPut().getValue(), call);
            }
        }
        return history.changes().stream()
                .flatMap(commit ->
                        Stream.ofNullable(
                                        byValue.get(commit.events().getFirst().getKv().getValue()))
                                .map(call -> new GuardedWrite(call, commit.revision())))
                .toList();
    }

    /// The keys of the lock at a revision: that of its holder, and then those of the waiters.
    List<ByteString> queueAt(long revision) {
        return keys.at(revision, KeySpan.ofPrefix(KeyLayout.LOCK + "/")).stream()
                .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                .map(KeyValue::getKey)
                .toList();
    }

    private Optional<GuaranteeViolation> violation(GuardedWrite write) {
        Optional<ByteString> holder = queueAt(write.revision()).stream().findFirst();
        if (holder.equals(Optional.of(write.lockKey()))) {
            return Optional.empty();
        }
        String text =
                "%s held the lock at revision %d, when %s"
                        .formatted(
                                holder.map(ByteString::toStringUtf8).orElse("nobody"),
                                write.revision(),
                                write.call());
        return Optional.of(Guarantee.LOCKS.broken(write.call().returned(), text));
    }
}
