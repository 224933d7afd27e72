package io.leme.bench.verify.store;

import io.leme.bench.verify.MessageText;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.Optional;

/// A request for keys and its outcome. A put, a range or a deletion is a transaction of one
/// request. A request that has failed may still take effect at any later time, unless it was
/// refused.
record KvCall(
        String member,
        long invoked,
        long returned,
        TxnRequest request,
        CallOutcome<TxnResponse> outcome,
        boolean overRest) {
    KvCall(
            String member,
            long invoked,
            long returned,
            TxnRequest request,
            CallOutcome<TxnResponse> outcome) {
        this(member, invoked, returned, request, outcome, false);
    }

    /// Whether the error promises that nothing was written.
    boolean isRefused() {
        return overRest && RestEndpoint.isRefusal(outcome);
    }

    /// The part of a response that the API of this call reports.
    TxnResponse reported(TxnResponse response) {
        return overRest ? RestMessages.reported(request, response) : response;
    }

    KvCall with(TxnRequest.Builder other) {
        return new KvCall(member, invoked, returned, other.build(), outcome, overRest);
    }

    KvCall with(CallOutcome<TxnResponse> other) {
        return new KvCall(member, invoked, returned, request, other, overRest);
    }

    /// That of the response; 0 for a call that has failed.
    long revision() {
        return outcome.value().map(response -> response.getHeader().getRevision()).orElse(0L);
    }

    /// The request if it is a range, or else none.
    Optional<RangeRequest> range() {
        return Optional.of(Transactions.only(request))
                .filter(RequestOp::hasRequestRange)
                .map(RequestOp::getRequestRange);
    }

    boolean isLinearizableRange() {
        return range().filter(range -> !range.getSerializable()).isPresent();
    }

    boolean mayWrite() {
        return !Transactions.requests(request).allMatch(RequestOp::hasRequestRange);
    }

    /// Whether the first request of the branch that was taken is a put.
    boolean beganWithPut() {
        return outcome.value().stream()
                .flatMap(txn -> txn.getResponsesList().stream())
                .limit(1)
                .anyMatch(ResponseOp::hasResponsePut);
    }

    @Override
    public String toString() {
        Object result = outcome.value().isPresent() ? outcome.value().get() : outcome;
        long millis = (returned - invoked) / 1_000_000;
        return MessageText.format(
                "%s answered {%s} after %d ms with {%s}", member, request, millis, result);
    }
}
