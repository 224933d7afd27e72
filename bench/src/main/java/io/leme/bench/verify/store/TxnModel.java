package io.leme.bench.verify.store;

import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory;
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
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A model of the response and the changes of a transaction in etcd's API, for the requests that
/// the clients of a round send. It shares no code with the store.
final class TxnModel {
    private final RecordedHistory history;
    private final long revision;
    private final List<Event> events = new ArrayList<>();

    /// @param response without headers
    /// @param events of the next revision; none if the transaction changes nothing
    record Effect(TxnResponse response, List<Event> events) {}

    private TxnModel(RecordedHistory history, long revision) {
        this.history = history;
        this.revision = revision;
    }

    /// Runs the transaction on the keys of a revision.
    static Effect run(TxnRequest request, RecordedHistory history, long revision) {
        var model = new TxnModel(history, revision);
        return new Effect(model.txn(request), model.events);
    }

    private TxnResponse txn(TxnRequest request) {
        boolean succeeded = request.getCompareList().stream().allMatch(this::holds);
        var response = TxnResponse.newBuilder().setSucceeded(succeeded);
        for (RequestOp op : succeeded ? request.getSuccessList() : request.getFailureList()) {
            ResponseOp.Builder result = response.addResponsesBuilder();
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> result.setResponseRange(range(op.getRequestRange()));
                case REQUEST_PUT -> result.setResponsePut(put(op.getRequestPut()));
                case REQUEST_DELETE_RANGE ->
                        result.setResponseDeleteRange(delete(op.getRequestDeleteRange()));
                case REQUEST_TXN -> result.setResponseTxn(txn(op.getRequestTxn()));
                case REQUEST_NOT_SET -> throw new IllegalArgumentException("an empty request");
            }
        }
        return response.build();
    }

    /// Also a nested comparison sees the keys as they were before the transaction.
    private boolean holds(Compare compare) {
        Optional<KeyValue> found = history.at(revision, compare.getKey());
        if (found.isEmpty() && compare.getTarget() == Compare.CompareTarget.VALUE) {
            return false;
        }
        KeyValue kv = found.orElse(KeyValue.getDefaultInstance());
        int order =
                switch (compare.getTarget()) {
                    case VERSION -> Long.compare(kv.getVersion(), compare.getVersion());
                    case CREATE ->
                            Long.compare(kv.getCreateRevision(), compare.getCreateRevision());
                    case MOD -> Long.compare(kv.getModRevision(), compare.getModRevision());
                    case VALUE -> KeySpan.ORDER.compare(kv.getValue(), compare.getValue());
                    case LEASE, UNRECOGNIZED ->
                            throw new IllegalArgumentException(compare.toString());
                };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> throw new IllegalArgumentException(compare.toString());
        };
    }

    private RangeResponse range(RangeRequest request) {
        var span = new KeySpan(request.getKey(), request.getRangeEnd());
        List<KeyValue> found =
                request.getRevision() > 0 ? history.at(request.getRevision(), span) : current(span);
        var response = RangeResponse.newBuilder().setCount(found.size());
        if (!request.getCountOnly()) {
            long limit = request.getLimit() > 0 ? request.getLimit() : found.size();
            found.stream()
                    .limit(limit)
                    .map(kv -> request.getKeysOnly() ? kv.toBuilder().clearValue().build() : kv)
                    .forEach(response::addKvs);
            response.setMore(found.size() > limit);
        }
        return response.build();
    }

    private PutResponse put(PutRequest request) {
        Optional<KeyValue> before = current(KeySpan.of(request.getKey())).stream().findFirst();
        var kv =
                KeyValue.newBuilder()
                        .setKey(request.getKey())
                        .setValue(request.getValue())
                        .setLease(request.getLease())
                        .setModRevision(revision + 1)
                        .setCreateRevision(
                                before.map(KeyValue::getCreateRevision).orElse(revision + 1))
                        .setVersion(before.map(KeyValue::getVersion).orElse(0L) + 1);
        events.add(Event.newBuilder().setKv(kv).build());
        var response = PutResponse.newBuilder();
        before.filter(_ -> request.getPrevKv()).ifPresent(response::setPrevKv);
        return response.build();
    }

    private DeleteRangeResponse delete(DeleteRangeRequest request) {
        List<KeyValue> found = current(new KeySpan(request.getKey(), request.getRangeEnd()));
        for (KeyValue kv : found) {
            var tombstone = KeyValue.newBuilder().setKey(kv.getKey()).setModRevision(revision + 1);
            events.add(Event.newBuilder().setType(Event.EventType.DELETE).setKv(tombstone).build());
        }
        return DeleteRangeResponse.newBuilder()
                .setDeleted(found.size())
                .addAllPrevKvs(request.getPrevKv() ? found : List.of())
                .build();
    }

    /// With the changes of this transaction so far.
    private List<KeyValue> current(KeySpan span) {
        var found = new ArrayList<>(history.at(revision, span));
        for (Event event : events) {
            found.removeIf(kv -> kv.getKey().equals(event.getKv().getKey()));
            if (event.getType() == Event.EventType.PUT && span.contains(event.getKv().getKey())) {
                found.add(event.getKv());
            }
        }
        found.sort(Comparator.comparing(KeyValue::getKey, KeySpan.ORDER));
        return found;
    }
}
