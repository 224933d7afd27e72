package io.leme.store.rpc.convert;

import io.leme.store.base.Bytes;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The keys that one branch of a transaction puts, and the ranges that it deletes. Refuses a
/// transaction that changes a key twice, because all of its changes have one revision.
///
/// The branches of a nested transaction may put the same key, because only one of them runs;
/// compared with the operations around it, the keys of both count. As in etcd, a range with an open
/// end is taken literally, from its key to a single zero byte, and so never contains a put.
///
/// A nested transaction can have very many operations in few bytes. So the keys are in sorted
/// collections, which stay fast for any choice of keys, as a hash table does not.
final class DuplicateKeyCheck {
    private final Set<Bytes> puts = new TreeSet<>();

    /// The deleted ranges: each start with its end. Ranges that touch are merged.
    private final NavigableMap<Bytes, Bytes> deletes = new TreeMap<>();

    private DuplicateKeyCheck() {}

    static void check(List<RequestOp> branch) {
        of(branch);
    }

    private static DuplicateKeyCheck of(List<RequestOp> branch) {
        DuplicateKeyCheck keys = new DuplicateKeyCheck();
        for (RequestOp operation : branch) {
            if (operation.hasRequestDeleteRange()) {
                keys.addDelete(operation.getRequestDeleteRange());
            }
        }
        for (RequestOp operation : branch) {
            if (operation.hasRequestTxn()) {
                keys.addNested(operation.getRequestTxn());
            }
        }
        for (RequestOp operation : branch) {
            if (operation.hasRequestPut()) {
                keys.addPut(RequestConverter.bytes(operation.getRequestPut().getKey()));
            }
        }
        return keys;
    }

    private void addNested(TxnRequest txn) {
        DuplicateKeyCheck success = of(txn.getSuccessList());
        DuplicateKeyCheck failure = of(txn.getFailureList());
        Set<Bytes> nested = new TreeSet<>(success.puts);
        nested.addAll(failure.puts);
        nested.forEach(this::addPut);
        success.deletes.forEach(this::addDelete);
        failure.deletes.forEach(this::addDelete);
    }

    private void addPut(Bytes key) {
        Map.Entry<Bytes, Bytes> before = deletes.floorEntry(key);
        boolean deleted = before != null && key.compareTo(before.getValue()) < 0;
        if (deleted || !puts.add(key)) {
            throw new StoreErrorException(StoreError.DUPLICATE_KEY);
        }
    }

    private void addDelete(DeleteRangeRequest request) {
        Bytes from = RequestConverter.bytes(request.getKey());
        Bytes end = RequestConverter.bytes(request.getRangeEnd());
        addDelete(from, end.isEmpty() ? from.successor() : end);
    }

    private void addDelete(Bytes from, Bytes end) {
        if (from.compareTo(end) >= 0) {
            return;
        }
        Bytes first = from;
        Bytes last = end;
        Map.Entry<Bytes, Bytes> overlapping = deletes.floorEntry(last);
        while (overlapping != null && overlapping.getValue().compareTo(first) >= 0) {
            deletes.remove(overlapping.getKey());
            first = first.compareTo(overlapping.getKey()) < 0 ? first : overlapping.getKey();
            last = last.compareTo(overlapping.getValue()) > 0 ? last : overlapping.getValue();
            overlapping = deletes.floorEntry(last);
        }
        deletes.put(first, last);
    }
}
