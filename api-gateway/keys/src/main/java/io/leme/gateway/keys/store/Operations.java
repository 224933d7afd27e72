package io.leme.gateway.keys.store;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Builds and walks the operations of etcd's transactions.
public final class Operations {
    private Operations() {}

    public static RequestOp of(RangeRequest range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    public static RequestOp of(PutRequest put) {
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    public static RequestOp of(DeleteRangeRequest delete) {
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    public static RequestOp of(TxnRequest txn) {
        return RequestOp.newBuilder().setRequestTxn(txn).build();
    }

    public static RequestOp get(ByteString key) {
        return of(RangeRequest.newBuilder().setKey(key).build());
    }

    public static RequestOp put(ByteString key, ByteString value, long lease) {
        return of(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease).build());
    }

    public static RequestOp delete(ByteString key) {
        return of(DeleteRangeRequest.newBuilder().setKey(key).build());
    }

    /// A read of all keys with a prefix, which may be empty.
    public static RangeRequest.Builder prefix(ByteString prefix) {
        return RangeRequest.newBuilder()
                .setKey(prefix.isEmpty() ? SpaceLayout.NO_END : prefix)
                .setRangeEnd(SpaceLayout.endOf(prefix));
    }

    public static Compare modRevision(
            ByteString key, Compare.CompareResult relation, long revision) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(relation)
                .setModRevision(revision)
                .build();
    }

    /// @param revision 0 if the key must not exist
    public static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(revision)
                .build();
    }

    public static Compare attachedTo(ByteString key, long lease) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.LEASE)
                .setLease(lease)
                .build();
    }

    /// Whether the operation, or one at any depth in either branch of it, passes a test.
    public static boolean any(RequestOp operation, Predicate<RequestOp> test) {
        if (test.test(operation)) {
            return true;
        }
        return operation.hasRequestTxn()
                && (any(operation.getRequestTxn().getSuccessList(), test)
                        || any(operation.getRequestTxn().getFailureList(), test));
    }

    private static boolean any(List<RequestOp> branch, Predicate<RequestOp> test) {
        for (RequestOp each : branch) {
            if (any(each, test)) {
                return true;
            }
        }
        return false;
    }

    /// Visits the operation, and those at any depth in both branches of it.
    public static void forEach(RequestOp operation, Consumer<RequestOp> visitor) {
        visitor.accept(operation);
        if (operation.hasRequestTxn()) {
            operation.getRequestTxn().getSuccessList().forEach(each -> forEach(each, visitor));
            operation.getRequestTxn().getFailureList().forEach(each -> forEach(each, visitor));
        }
    }

    public static boolean isList(RequestOp operation) {
        RangeRequest range = operation.getRequestRange();
        return !range.getRangeEnd().isEmpty() && range.getLimit() != 1;
    }

    public static boolean isWrite(RequestOp operation) {
        return any(operation, each -> each.hasRequestPut() || each.hasRequestDeleteRange());
    }

    public static Optional<KeyValue> first(RangeResponse range) {
        return range.getKvsList().stream().findFirst();
    }
}
