package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.Recording;
import io.leme.testbed.load.Loads;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.random.RandomGenerator;

/// Draws puts, ranges, deletions and transactions on a few keys, so that they conflict all the
/// time.
///
/// Each branch of a transaction that writes has a put, and each key is deleted by only one form of
/// DeleteRange, because the checks find the request behind a revision by that.
final class RandomKvRequests {
    private static final int GROUPS = 4;
    private static final int KEYS_IN_GROUP = 5;

    /// Such values have a table of their own in the state, and no zeros ahead in the log.
    private static final int LARGE_VALUE_BYTES = 17_000;

    private static final int VALUES_FOR_ONE_LARGE = 50;
    private static final int MAX_REVISIONS_BACK = 500;

    private final Recording recording;
    private final RandomGenerator random;

    /// The last version that this client has read, for a compare-and-swap that often succeeds.
    private KeyValue lastRead = KeyValue.newBuilder().setKey(key(0)).build();

    RandomKvRequests(Recording recording, RandomGenerator random) {
        this.recording = recording;
        this.random = random;
    }

    TxnRequest next() {
        int percent = random.nextInt(100);
        if (percent < 25) {
            return Transactions.of(put(anyKey()));
        }
        if (percent < 30) {
            return Transactions.of(deletion());
        }
        if (percent < 40) {
            // As kube-apiserver updates an object.
            return Loads.update(lastRead.getModRevision(), put(lastRead.getKey()).getRequestPut());
        }
        if (percent < 50) {
            return transaction();
        }
        if (percent < 55) {
            return TxnRequest.newBuilder()
                    .addCompare(comparison())
                    .addSuccess(read())
                    .addFailure(read())
                    .build();
        }
        RangeRequest.Builder range = range().setSerializable(percent >= 90);
        if (random.nextInt(6) == 0) {
            long past = recording.seenRevision() - random.nextInt(MAX_REVISIONS_BACK);
            range.setRevision(Math.max(recording.baseRevision(), past));
        }
        return Transactions.of(Transactions.op(range));
    }

    void learn(TxnResponse response) {
        for (ResponseOp op : response.getResponsesList()) {
            if (op.getResponseRange().getKvsCount() > 0) {
                lastRead = op.getResponseRange().getKvs(0);
            }
        }
    }

    /// etcd refuses a branch that writes a key twice, so the keys follow each other.
    private TxnRequest transaction() {
        int first = random.nextInt(GROUPS * KEYS_IN_GROUP);

        var nested =
                TxnRequest.newBuilder()
                        .addCompare(comparison())
                        .addSuccess(put(key(first + 7)))
                        .addFailure(read());
        return TxnRequest.newBuilder()
                .addCompare(comparison())
                .addSuccess(put(key(first)))
                .addSuccess(deletion(KeySpan.of(key(first + 1))))
                .addSuccess(read())
                .addFailure(put(key(first)))
                .addFailure(RequestOp.newBuilder().setRequestTxn(nested))
                .build();
    }

    private Compare.Builder comparison() {
        var compare = Compare.newBuilder().setKey(anyKey()).setResultValue(random.nextInt(4));
        long recent = recording.seenRevision() - random.nextInt(4 * GROUPS * KEYS_IN_GROUP);
        return switch (random.nextInt(4)) {
            case 0 ->
                    compare.setTarget(Compare.CompareTarget.VERSION).setVersion(random.nextInt(4));
            case 1 -> compare.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(recent);
            case 2 -> compare.setTarget(Compare.CompareTarget.MOD).setModRevision(recent);
            default ->
                    compare.setTarget(Compare.CompareTarget.VALUE)
                            .setKey(lastRead.getKey())
                            .setValue(lastRead.getValue());
        };
    }

    private RequestOp.Builder put(ByteString key) {
        int padding = random.nextInt(VALUES_FOR_ONE_LARGE) == 0 ? LARGE_VALUE_BYTES : 0;
        var put = Transactions.put(key, recording.round().uniqueValue() + ".".repeat(padding));
        put.getRequestPutBuilder().setPrevKv(random.nextBoolean());
        return put;
    }

    /// The first group is deleted as a whole, and the keys of the others one by one.
    private RequestOp.Builder deletion() {
        int number = random.nextInt(GROUPS * KEYS_IN_GROUP);
        KeySpan span = number < KEYS_IN_GROUP ? group(0) : KeySpan.of(key(number));
        return deletion(span);
    }

    private RequestOp.Builder deletion(KeySpan span) {
        var delete = DeleteRangeRequest.newBuilder().setKey(span.key()).setRangeEnd(span.end());
        return RequestOp.newBuilder().setRequestDeleteRange(delete.setPrevKv(random.nextBoolean()));
    }

    private RequestOp.Builder read() {
        return Transactions.op(range());
    }

    private RangeRequest.Builder range() {
        RangeRequest.Builder range = anySpan(random).range();
        return switch (random.nextInt(8)) {
            case 0 -> range.setCountOnly(true);
            case 1 -> range.setKeysOnly(true);
            case 2, 3 -> range.setLimit(random.nextInt(1, KEYS_IN_GROUP));
            default -> range;
        };
    }

    /// A key, a group, or all data.
    static KeySpan anySpan(RandomGenerator random) {
        return switch (random.nextInt(8)) {
            case 0 -> KeySpan.ofPrefix(KeyLayout.DATA);
            case 1, 2, 3 -> group(random.nextInt(GROUPS));
            default -> KeySpan.of(key(random.nextInt(GROUPS * KEYS_IN_GROUP)));
        };
    }

    private ByteString anyKey() {
        return key(random.nextInt(GROUPS * KEYS_IN_GROUP));
    }

    private static KeySpan group(int number) {
        return KeySpan.ofPrefix(KeyLayout.DATA + number + "/");
    }

    private static ByteString key(int number) {
        return KeyLayout.bytes(
                KeyLayout.DATA + number / KEYS_IN_GROUP % GROUPS + "/" + number % KEYS_IN_GROUP);
    }
}
