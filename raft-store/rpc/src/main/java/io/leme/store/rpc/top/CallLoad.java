package io.leme.store.rpc.top;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.TrafficKind;
import io.leme.common.top.TrafficMeter;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.top.TopGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Classifies a call as a read or a write, and counts it under its keys. A write has the bytes of
/// its key and value, and a read those of its response.
///
/// A call without keys counts under its method, such as `(LeaseGrant)`. So does one that has failed
/// on keys that its caller may not read, so that nobody can put rows among those of others.
record CallLoad(TrafficMeter meter, MethodDescriptor<?, ?> method, CallOrigin origin) {
    /// Begins the name of a row that stands for a method.
    static final String KEYLESS = "(";

    private static final Pattern READING_METHODS =
            Pattern.compile(
                    "(Range|Hash).*|.*(Get|List|Status)|Watch|Snapshot|Alarm|LeaseTimeToLive"
                            + "|LeaseLeases|Locate|Changes|Leader|Observe|Check|Top");

    /// Locks and elections count through the calls that they make, and Top does not count itself.
    private static final Set<String> COUNTED_ONLY_ON_FAILURE =
            Set.of("v3lockpb.Lock", "v3electionpb.Election", TopGrpc.SERVICE_NAME);

    private record KeyAccess(TrafficKind kind, ByteString from, ByteString end, long bytes) {
        static KeyAccess of(PutRequest put) {
            return new KeyAccess(
                    TrafficKind.WRITES,
                    put.getKey(),
                    ByteString.EMPTY,
                    (long) put.getKey().size() + put.getValue().size());
        }

        static KeyAccess of(DeleteRangeRequest delete) {
            return new KeyAccess(
                    TrafficKind.WRITES,
                    delete.getKey(),
                    delete.getRangeEnd(),
                    delete.getKey().size());
        }

        static KeyAccess of(RangeRequest range, long bytes) {
            return new KeyAccess(TrafficKind.READS, range.getKey(), range.getRangeEnd(), bytes);
        }

        boolean writes() {
            return kind == TrafficKind.WRITES;
        }
    }

    /// @param request null if it is malformed, or the call has ended before it was read
    /// @param executed the response to a transaction
    void countCall(
            @Nullable Object request,
            @Nullable TxnResponse executed,
            long responseBytes,
            boolean succeeded) {
        List<KeyAccess> accesses =
                switch (request) {
                    case PutRequest put -> List.of(KeyAccess.of(put));
                    case DeleteRangeRequest delete -> List.of(KeyAccess.of(delete));
                    case RangeRequest range -> List.of(KeyAccess.of(range, responseBytes));
                    case TxnRequest txn -> accesses(txn, executed);
                    case ChangesRequest changes when changes.getRangesCount() > 0 ->
                            List.of(
                                    new KeyAccess(
                                            TrafficKind.READS,
                                            changes.getRanges(0).getKey(),
                                            changes.getRanges(0).getRangeEnd(),
                                            responseBytes));
                    case null, default -> List.of();
                };
        accesses.forEach(each -> count(each, succeeded));
        if (origin.wasHeldBack()) {
            if (accesses.isEmpty()) {
                countKeyless(TrafficKind.HELD_BACK, size(request));
            } else {
                KeyAccess first = accesses.getFirst();
                count(
                        new KeyAccess(TrafficKind.HELD_BACK, first.from, first.end, first.bytes),
                        succeeded);
            }
        }
        if (accesses.isEmpty()
                && !(succeeded && COUNTED_ONLY_ON_FAILURE.contains(method.getServiceName()))) {
            countKeyless(size(request) + responseBytes);
        }
    }

    void countKeyless(long bytes) {
        TrafficKind kind =
                READING_METHODS.matcher(method.getBareMethodName()).matches()
                        ? TrafficKind.READS
                        : TrafficKind.WRITES;
        countKeyless(kind, bytes);
    }

    private void countKeyless(TrafficKind kind, long bytes) {
        int weight = meter.sample(kind, bytes);
        if (weight > 0) {
            meter.add(kind, rowOfMethod(), origin.name(), weight, bytes);
        }
    }

    static int size(@Nullable Object request) {
        return request instanceof MessageLite message ? message.getSerializedSize() : 0;
    }

    private void count(KeyAccess access, boolean succeeded) {
        int weight = meter.sample(access.kind, access.bytes);
        if (weight > 0) {
            String key = KeyGrouping.commonPrefix(text(access.from), text(access.end));
            meter.add(
                    access.kind,
                    succeeded || origin.mayRead(key) ? key : rowOfMethod(),
                    origin.name(),
                    weight,
                    access.bytes);
        }
    }

    private String rowOfMethod() {
        return KEYLESS + method.getBareMethodName() + ")";
    }

    /// What was executed. A transaction that could write goes through the log even if it writes
    /// nothing, so its first write counts then; one that has executed nothing counts once.
    private static List<KeyAccess> accesses(TxnRequest txn, @Nullable TxnResponse response) {
        List<KeyAccess> accesses = new ArrayList<>();
        if (response != null) {
            addExecuted(txn, response, accesses);
        }
        if (accesses.stream().noneMatch(KeyAccess::writes)) {
            requested(txn).filter(KeyAccess::writes).findFirst().ifPresent(accesses::add);
        }
        return accesses.isEmpty() ? requested(txn).limit(1).toList() : accesses;
    }

    private static void addExecuted(
            TxnRequest txn, TxnResponse response, List<KeyAccess> accesses) {
        List<RequestOp> branch =
                response.getSucceeded() ? txn.getSuccessList() : txn.getFailureList();
        for (int i = 0; i < Math.min(branch.size(), response.getResponsesCount()); i++) {
            RequestOp operation = branch.get(i);
            ResponseOp result = response.getResponses(i);
            if (operation.hasRequestTxn()) {
                addExecuted(operation.getRequestTxn(), result.getResponseTxn(), accesses);
            } else {
                requested(operation, result.getSerializedSize()).forEach(accesses::add);
            }
        }
    }

    private static Stream<KeyAccess> requested(TxnRequest txn) {
        return Stream.concat(
                txn.getCompareList().stream()
                        .map(each ->
                                new KeyAccess(
                                        TrafficKind.READS, each.getKey(), each.getRangeEnd(), 0)),
                Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .flatMap(each -> requested(each, 0)));
    }

    private static Stream<KeyAccess> requested(RequestOp operation, long responseBytes) {
        return switch (operation.getRequestCase()) {
            case REQUEST_PUT -> Stream.of(KeyAccess.of(operation.getRequestPut()));
            case REQUEST_DELETE_RANGE -> Stream.of(KeyAccess.of(operation.getRequestDeleteRange()));
            case REQUEST_RANGE ->
                    Stream.of(KeyAccess.of(operation.getRequestRange(), responseBytes));
            case REQUEST_TXN -> requested(operation.getRequestTxn());
            case REQUEST_NOT_SET -> Stream.empty();
        };
    }

    private static String text(ByteString key) {
        return TopMessages.text(key.substring(0, Math.min(key.size(), KeyGrouping.MAX_KEY_BYTES)));
    }
}
