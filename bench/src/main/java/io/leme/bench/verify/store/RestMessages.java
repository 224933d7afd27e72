package io.leme.bench.verify.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.MemberWatchStream.Delivery;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/// Converts between etcd's messages and the JSON of the REST API. All ranges of a round are
/// prefixes, and all keys and values are ASCII.
final class RestMessages {
    /// In the order of etcd's `CompareResult`.
    private static final List<String> OPERATORS = List.of("=", ">", "<", "!=");

    /// A line of a watch.
    record EventLine(long receivedNanos, JsonNode json) {}

    private RestMessages() {}

    /// The nearest request that REST can express.
    static TxnRequest expressible(TxnRequest request) {
        TxnRequest.Builder txn = request.toBuilder();
        boolean alone = Transactions.only(request).hasRequestRange();
        txn.getSuccessBuilderList().forEach(op -> simplify(op, alone));
        txn.getFailureBuilderList().forEach(op -> simplify(op, false));
        // Half of the updates become a put with a condition in its header.
        TxnRequest withoutRead = txn.clone().clearFailure().build();
        return isConditionalPut(withoutRead) && txn.getCompare(0).getModRevision() % 2 == 0
                ? withoutRead
                : txn.build();
    }

    private static void simplify(RequestOp.Builder op, boolean alone) {
        switch (op.getRequestCase()) {
            case REQUEST_PUT -> op.getRequestPutBuilder().clearPrevKv();
            case REQUEST_DELETE_RANGE -> op.getRequestDeleteRangeBuilder().clearPrevKv();
            case REQUEST_TXN -> simplify(op.mergeFrom(op.getRequestTxn().getSuccess(0)), false);
            case REQUEST_RANGE -> {
                RangeRequest.Builder range = op.getRequestRangeBuilder().clearCountOnly();
                boolean list = alone && !range.getRangeEnd().isEmpty();
                if (!list) {
                    range.clearLimit().clearKeysOnly();
                }
                // A list of the past reports that revision, as a serializable read does.
                range.setSerializable(list && range.getRevision() > 0);
            }
            case REQUEST_NOT_SET -> {}
        }
    }

    static boolean isConditionalPut(TxnRequest txn) {
        return txn.getCompareCount() == 1
                && txn.getSuccessCount() == 1
                && txn.getFailureCount() == 0
                && txn.getCompare(0).getTarget() == Compare.CompareTarget.MOD
                && txn.getCompare(0).getResult() == Compare.CompareResult.EQUAL
                && txn.getCompare(0).getKey().equals(txn.getSuccess(0).getRequestPut().getKey());
    }

    /// Removes what REST does not report: counts, and the versions of a key that is read alone.
    static TxnResponse reported(TxnRequest request, TxnResponse response) {
        RequestOp only = Transactions.only(request);
        boolean get = only.hasRequestRange() && only.getRequestRange().getRangeEnd().isEmpty();
        TxnResponse.Builder reported = response.toBuilder();
        for (ResponseOp.Builder op : reported.getResponsesBuilderList()) {
            if (op.hasResponseRange()) {
                RangeResponse.Builder range = op.getResponseRangeBuilder().clearCount();
                if (get) {
                    range.getKvsBuilderList()
                            .forEach(kv -> kv.clearCreateRevision().clearVersion());
                }
            }
        }
        return reported.build();
    }

    static ObjectNode json(TxnRequest txn) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        for (Compare compare : txn.getCompareList()) {
            ObjectNode condition = body.withArrayProperty("if").addObject();
            condition
                    .put("key", compare.getKey().toStringUtf8())
                    .put("is", OPERATORS.get(compare.getResultValue()));
            switch (compare.getTarget()) {
                case VERSION -> condition.put("version", compare.getVersion());
                case CREATE -> condition.put("createRevision", compare.getCreateRevision());
                case MOD -> condition.put("modRevision", compare.getModRevision());
                case VALUE -> condition.put("value", compare.getValue().toStringUtf8());
                case LEASE, UNRECOGNIZED -> throw new IllegalArgumentException(compare.toString());
            }
        }
        txn.getSuccessList().forEach(op -> write(op, body.withArrayProperty("then").addObject()));
        txn.getFailureList().forEach(op -> write(op, body.withArrayProperty("else").addObject()));
        return body;
    }

    private static void write(RequestOp op, ObjectNode json) {
        switch (op.getRequestCase()) {
            case REQUEST_PUT ->
                    json.putObject("put")
                            .put("key", op.getRequestPut().getKey().toStringUtf8())
                            .put("value", op.getRequestPut().getValue().toStringUtf8());
            case REQUEST_RANGE ->
                    select(
                            op.getRequestRange().getKey(),
                            op.getRequestRange().getRangeEnd(),
                            json.putObject("get"));
            case REQUEST_DELETE_RANGE ->
                    select(
                            op.getRequestDeleteRange().getKey(),
                            op.getRequestDeleteRange().getRangeEnd(),
                            json.putObject("delete"));
            case REQUEST_TXN, REQUEST_NOT_SET -> throw new IllegalArgumentException(op.toString());
        }
    }

    private static void select(ByteString key, ByteString end, ObjectNode json) {
        json.put(end.isEmpty() ? "key" : "prefix", prefix(key));
    }

    /// The REST prefix for a range's start key, which is empty for the range of all keys.
    static String prefix(ByteString key) {
        return key.equals(KeySpan.ALL.key()) ? "" : key.toStringUtf8();
    }

    static TxnResponse response(TxnRequest txn, JsonNode body) {
        boolean succeeded = body.path("succeeded").asBoolean();
        var response = TxnResponse.newBuilder().setSucceeded(succeeded);
        List<RequestOp> branch = succeeded ? txn.getSuccessList() : txn.getFailureList();
        for (JsonNode result : body.path("results")) {
            RequestOp op = branch.get(response.getResponsesCount());
            ResponseOp.Builder answer = response.addResponsesBuilder();
            if (op.hasRequestPut()) {
                answer.setResponsePut(PutResponse.getDefaultInstance());
            } else if (op.hasRequestRange()) {
                answer.setResponseRange(items(result));
            } else {
                answer.getResponseDeleteRangeBuilder().setDeleted(result.path("deleted").asLong());
            }
        }
        return response.setHeader(header(body.path("revision").asLong())).build();
    }

    static RangeResponse.Builder items(JsonNode list) {
        var range = RangeResponse.newBuilder();
        list.path("items").forEach(item -> range.addKvs(keyValue(item)));
        return range;
    }

    static KeyValue.Builder keyValue(JsonNode item) {
        return KeyValue.newBuilder()
                .setKey(KeyLayout.bytes(item.path("key").asText()))
                .setValue(KeyLayout.bytes(item.path("value").asText()))
                .setCreateRevision(item.path("createRevision").asLong())
                .setModRevision(item.path("modRevision").asLong())
                .setVersion(item.path("version").asLong())
                .setLease(lease(item));
    }

    static long lease(JsonNode item) {
        return Long.parseUnsignedLong(item.path("lease").asText("0"), 16);
    }

    static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    /// Makes a response of the lines of each revision. The last revision is left out unless the
    /// gateway has ended the watch, because the stream may have broken between its events.
    static List<Delivery> deliveries(
            WatchCreateRequest request, long created, List<EventLine> lines) {
        var first = WatchResponse.newBuilder().setCreated(true).setHeader(header(created));
        var deliveries = new ArrayList<>(List.of(new Delivery(System.nanoTime(), first.build())));
        var open = WatchResponse.newBuilder();
        long revision = request.getStartRevision() > 0 ? request.getStartRevision() - 1 : created;
        for (EventLine line : lines) {
            JsonNode json = line.json;
            if (json.has("type")
                    && json.path("revision").asLong() != revision
                    && open.getEventsCount() > 0) {
                deliveries.add(new Delivery(line.receivedNanos, open.build()));
                open.clear();
            }
            if (json.has("key")) {
                revision = json.path("revision").asLong();
                Event.Builder event =
                        open.addEventsBuilder().setKv(keyValue(json).setModRevision(revision));
                event.setType(Event.EventType.valueOf(json.path("type").asText()));
                if (json.has("previous")) {
                    event.setPrevKv(keyValue(json.path("previous")));
                }
            } else if (json.at("/status/code").asInt() == 410) {
                // The least compaction that explains it.
                var end =
                        WatchResponse.newBuilder()
                                .setCanceled(true)
                                .setCompactRevision(revision + 2);
                deliveries.add(new Delivery(line.receivedNanos, end.build()));
            }
        }
        return deliveries;
    }
}
