package io.leme.store.rpc.dump;

import static io.leme.store.rpc.convert.ResponseConverter.byteString;

import io.leme.store.base.Bytes;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnCompare.Operand;
import io.leme.store.command.TxnOperation;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.Compare.CompareResult;
import io.leme.wire.rpc.Compare.CompareTarget;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;

/// Converts puts, deletions and transactions back to etcd's requests: the inverse of
/// `RequestConverter`.
final class LoggedKvRequests {
    /// Stands for a number that etcd's enum does not have, because the log does not keep it.
    private static final int UNKNOWN = -1;

    private LoggedKvRequests() {}

    static PutRequest put(Put put) {
        return PutRequest.newBuilder()
                .setKey(byteString(put.key()))
                .setValue(byteString(put.value()))
                .setLease(put.lease())
                .setPrevKv(put.prevKv())
                .setIgnoreValue(put.ignoreValue())
                .setIgnoreLease(put.ignoreLease())
                .build();
    }

    static DeleteRangeRequest delete(DeleteRange delete) {
        return DeleteRangeRequest.newBuilder()
                .setKey(byteString(delete.range().from()))
                .setRangeEnd(byteString(delete.range().end()))
                .setPrevKv(delete.prevKv())
                .build();
    }

    static TxnRequest txn(Transaction txn) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        txn.compares().forEach(compare -> request.addCompare(compare(compare)));
        txn.success().forEach(operation -> request.addSuccess(operation(operation)));
        txn.failure().forEach(operation -> request.addFailure(operation(operation)));
        return request.build();
    }

    private static RequestOp.Builder operation(TxnOperation operation) {
        RequestOp.Builder request = RequestOp.newBuilder();
        return switch (operation) {
            case Range range -> request.setRequestRange(range(range));
            case Put put -> request.setRequestPut(put(put));
            case DeleteRange delete -> request.setRequestDeleteRange(delete(delete));
            case Transaction txn -> request.setRequestTxn(txn(txn));
        };
    }

    private static RangeRequest.Builder range(Range range) {
        return RangeRequest.newBuilder()
                .setKey(byteString(range.range().from()))
                .setRangeEnd(byteString(range.range().end()))
                .setLimit(range.limit())
                .setRevision(range.revision())
                .setSortOrder(RangeRequest.SortOrder.valueOf(range.order().name()))
                .setSortTarget(RangeRequest.SortTarget.valueOf(range.target().name()))
                .setKeysOnly(range.keysOnly())
                .setCountOnly(range.countOnly())
                .setMinModRevision(range.bounds().minMod())
                .setMaxModRevision(range.bounds().maxMod())
                .setMinCreateRevision(range.bounds().minCreate())
                .setMaxCreateRevision(range.bounds().maxCreate());
    }

    private static Compare.Builder compare(TxnCompare compare) {
        Compare.Builder request =
                Compare.newBuilder()
                        .setKey(byteString(compare.range().from()))
                        .setRangeEnd(byteString(compare.range().end()))
                        .setResultValue(result(compare.relation()));
        return switch (compare.operand()) {
            case Operand.Version(long version) ->
                    request.setTarget(CompareTarget.VERSION).setVersion(version);
            case Operand.CreateRevision(long revision) ->
                    request.setTarget(CompareTarget.CREATE).setCreateRevision(revision);
            case Operand.ModRevision(long revision) ->
                    request.setTarget(CompareTarget.MOD).setModRevision(revision);
            case Operand.Value(Bytes value) ->
                    request.setTarget(CompareTarget.VALUE).setValue(byteString(value));
            case Operand.Lease(long lease) ->
                    request.setTarget(CompareTarget.LEASE).setLease(lease);
            case Operand.Unknown _ -> request.setTargetValue(UNKNOWN);
        };
    }

    private static int result(TxnCompare.Relation relation) {
        return switch (relation) {
            case EQUAL -> CompareResult.EQUAL_VALUE;
            case GREATER -> CompareResult.GREATER_VALUE;
            case LESS -> CompareResult.LESS_VALUE;
            case NOT_EQUAL -> CompareResult.NOT_EQUAL_VALUE;
            case ALWAYS -> UNKNOWN;
        };
    }
}
