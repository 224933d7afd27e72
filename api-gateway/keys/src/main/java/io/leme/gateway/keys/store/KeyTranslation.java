package io.leme.gateway.keys.store;

import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/// Translates the operations of a namespace into those of the store, and their results back. Every
/// field that names a key, a range or a lease passes here.
public record KeyTranslation(SpaceLayout layout, LeaseIds leases) {
    /// The translation that fits how a request calls the store.
    public KeyTranslation of(Sender sender) {
        return sender.mayWait() ? this : new KeyTranslation(layout, leases.withoutReads());
    }

    /// @param attachable gives the stored ID for a local one that a put names
    public RequestOp stored(RequestOp local, LongUnaryOperator attachable) {
        return switch (local.getRequestCase()) {
            case REQUEST_RANGE -> Operations.of(stored(local.getRequestRange()));
            case REQUEST_PUT -> {
                PutRequest put = local.getRequestPut();
                yield Operations.of(
                        put.toBuilder()
                                .setKey(layout.stored(put.getKey()))
                                .setLease(
                                        put.getLease() == 0
                                                ? 0
                                                : attachable.applyAsLong(put.getLease()))
                                .build());
            }
            case REQUEST_DELETE_RANGE -> {
                DeleteRangeRequest delete = local.getRequestDeleteRange();
                yield Operations.of(
                        delete.toBuilder()
                                .setKey(layout.stored(delete.getKey()))
                                .setRangeEnd(layout.storedEnd(delete.getRangeEnd()))
                                .build());
            }
            case REQUEST_TXN -> {
                TxnRequest txn = local.getRequestTxn();
                var stored = TxnRequest.newBuilder();
                txn.getCompareList().forEach(each -> stored.addCompare(stored(each)));
                txn.getSuccessList().forEach(each -> stored.addSuccess(stored(each, attachable)));
                txn.getFailureList().forEach(each -> stored.addFailure(stored(each, attachable)));
                yield Operations.of(stored.build());
            }
            // The store refuses it, as etcd does.
            case REQUEST_NOT_SET -> RequestOp.getDefaultInstance();
        };
    }

    public RangeRequest stored(RangeRequest local) {
        return local.toBuilder()
                .setKey(layout.stored(local.getKey()))
                .setRangeEnd(layout.storedEnd(local.getRangeEnd()))
                .build();
    }

    private Compare stored(Compare local) {
        Compare.Builder stored =
                local.toBuilder()
                        .setKey(layout.stored(local.getKey()))
                        .setRangeEnd(layout.storedEnd(local.getRangeEnd()));
        if (local.hasLease()) {
            stored.setLease(leases.stored(local.getLease()));
        }
        return stored.build();
    }

    /// The headers keep only their revisions, because the rest describes the store's members.
    public ResponseOp local(ResponseOp stored) {
        ResponseOp.Builder local = ResponseOp.newBuilder();
        switch (stored.getResponseCase()) {
            case RESPONSE_RANGE -> {
                RangeResponse range = stored.getResponseRange();
                local.setResponseRange(
                        RangeResponse.newBuilder()
                                .setHeader(local(range.getHeader()))
                                .addAllKvs(local(range.getKvsList()))
                                .setMore(range.getMore())
                                .setCount(range.getCount()));
            }
            case RESPONSE_PUT -> {
                PutResponse put = stored.getResponsePut();
                var result = PutResponse.newBuilder().setHeader(local(put.getHeader()));
                local.setResponsePut(
                        put.hasPrevKv() ? result.setPrevKv(local(put.getPrevKv())) : result);
            }
            case RESPONSE_DELETE_RANGE -> {
                DeleteRangeResponse delete = stored.getResponseDeleteRange();
                local.setResponseDeleteRange(
                        DeleteRangeResponse.newBuilder()
                                .setHeader(local(delete.getHeader()))
                                .setDeleted(delete.getDeleted())
                                .addAllPrevKvs(local(delete.getPrevKvsList())));
            }
            case RESPONSE_TXN -> {
                TxnResponse txn = stored.getResponseTxn();
                var result =
                        TxnResponse.newBuilder()
                                .setHeader(local(txn.getHeader()))
                                .setSucceeded(txn.getSucceeded());
                txn.getResponsesList().forEach(each -> result.addResponses(local(each)));
                local.setResponseTxn(result);
            }
            case RESPONSE_NOT_SET -> {}
        }
        return local.build();
    }

    public Event local(Event stored) {
        Event.Builder local =
                Event.newBuilder().setType(stored.getType()).setKv(local(stored.getKv()));
        return (stored.hasPrevKv() ? local.setPrevKv(local(stored.getPrevKv())) : local).build();
    }

    public KeyValue local(KeyValue stored) {
        return stored.toBuilder()
                .setKey(layout.local(stored.getKey()))
                .setLease(leases.local(stored.getLease()))
                .build();
    }

    private List<KeyValue> local(List<KeyValue> stored) {
        List<KeyValue> local = new ArrayList<>(stored.size());
        stored.forEach(each -> local.add(local(each)));
        return local;
    }

    private static ResponseHeader local(ResponseHeader stored) {
        return ResponseHeader.newBuilder().setRevision(stored.getRevision()).build();
    }
}
