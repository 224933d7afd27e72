package io.leme.bench.verify.store;

import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns single requests into transactions, and looks into transactions.
final class Transactions {
    private Transactions() {}

    static TxnRequest of(RequestOp.Builder only) {
        return TxnRequest.newBuilder().addSuccess(only).build();
    }

    static TxnResponse of(ResponseHeader header, ResponseOp.Builder only) {
        return TxnResponse.newBuilder()
                .setHeader(header)
                .setSucceeded(true)
                .addResponses(only)
                .build();
    }

    /// The request of a transaction that is one range and nothing else.
    static Optional<RangeRequest> onlyRange(TxnRequest request) {
        return request.getCompareCount() == 0
                        && request.getSuccessCount() == 1
                        && request.getSuccess(0).hasRequestRange()
                ? Optional.of(request.getSuccess(0).getRequestRange())
                : Optional.empty();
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
