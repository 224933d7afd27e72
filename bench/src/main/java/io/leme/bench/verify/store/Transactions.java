package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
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
import java.util.stream.Stream;

/// Turns single requests into transactions, and looks into transactions.
final class Transactions {
    private Transactions() {}

    static RequestOp.Builder op(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range);
    }

    static RequestOp.Builder put(ByteString key, String value) {
        var put = PutRequest.newBuilder().setKey(key).setValue(KeyLayout.bytes(value));
        return RequestOp.newBuilder().setRequestPut(put);
    }

    static TxnRequest of(RequestOp.Builder only) {
        return TxnRequest.newBuilder().addSuccess(only).build();
    }

    /// The response of any RPC for keys, as that of a transaction.
    static TxnResponse ofResponse(Object response) {
        var only = ResponseOp.newBuilder();
        return switch (response) {
            case RangeResponse range -> of(range.getHeader(), only.setResponseRange(range));
            case PutResponse put -> of(put.getHeader(), only.setResponsePut(put));
            case DeleteRangeResponse deleted ->
                    of(deleted.getHeader(), only.setResponseDeleteRange(deleted));
            default -> (TxnResponse) response;
        };
    }

    static TxnResponse of(ResponseHeader header, ResponseOp.Builder only) {
        return TxnResponse.newBuilder()
                .setHeader(header)
                .setSucceeded(true)
                .addResponses(only)
                .build();
    }

    /// The request of a transaction that has nothing else; an empty request for any other.
    static RequestOp only(TxnRequest txn) {
        boolean single = txn.getCompareCount() == 0 && txn.getSuccessCount() == 1;
        return single ? txn.getSuccess(0) : RequestOp.getDefaultInstance();
    }

    /// The requests of all branches, also of nested transactions.
    static Stream<RequestOp> requests(TxnRequest request) {
        return Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
                .flatMap(op -> op.hasRequestTxn() ? requests(op.getRequestTxn()) : Stream.of(op));
    }

    /// Whether the response says that a revision was made.
    static boolean hasWritten(TxnResponse response) {
        return response.getResponsesList().stream()
                .anyMatch(op ->
                        op.hasResponsePut()
                                || op.getResponseDeleteRange().getDeleted() > 0
                                || (op.hasResponseTxn() && hasWritten(op.getResponseTxn())));
    }

    static TxnResponse withoutHeaders(TxnResponse response) {
        TxnResponse.Builder bare = response.toBuilder().clearHeader();
        for (ResponseOp.Builder op : bare.getResponsesBuilderList()) {
            switch (op.getResponseCase()) {
                case RESPONSE_RANGE -> op.getResponseRangeBuilder().clearHeader();
                case RESPONSE_PUT -> op.getResponsePutBuilder().clearHeader();
                case RESPONSE_DELETE_RANGE -> op.getResponseDeleteRangeBuilder().clearHeader();
                case RESPONSE_TXN -> op.setResponseTxn(withoutHeaders(op.getResponseTxn()));
                case RESPONSE_NOT_SET -> {}
            }
        }
        return bare.build();
    }
}
