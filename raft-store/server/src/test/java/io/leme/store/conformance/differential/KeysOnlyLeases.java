package io.leme.store.conformance.differential;

import com.google.protobuf.Message;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;

/// Removes the leases that etcd 3.7 leaves out: it answers a range with `keys_only` from its index,
/// which has none, unless the range is sorted by value. The store returns them, as etcd did before.
///
/// A line of `known-differences.txt` cannot say this, because it would also excuse a wrong lease in
/// every other range.
final class KeysOnlyLeases {
    private KeysOnlyLeases() {}

    static CallOutcome<? extends Message> remove(
            Message request, CallOutcome<? extends Message> answer) {
        return switch (answer) {
            case CallOutcome.Answered<?>(RangeResponse range) ->
                    new CallOutcome.Answered<>(remove((RangeRequest) request, range));
            case CallOutcome.Answered<?>(TxnResponse txn) ->
                    new CallOutcome.Answered<>(remove((TxnRequest) request, txn));
            default -> answer;
        };
    }

    private static RangeResponse remove(RangeRequest request, RangeResponse response) {
        if (!request.getKeysOnly() || request.getSortTarget() == RangeRequest.SortTarget.VALUE) {
            return response;
        }
        RangeResponse.Builder without = response.toBuilder();
        without.getKvsBuilderList().forEach(key -> key.clearLease());
        return without.build();
    }

    private static TxnResponse remove(TxnRequest request, TxnResponse response) {
        List<RequestOp> branch =
                response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        TxnResponse.Builder without = response.toBuilder();
        for (int i = 0; i < Math.min(branch.size(), response.getResponsesCount()); i++) {
            ResponseOp.Builder result = without.getResponsesBuilder(i);
            if (result.hasResponseRange()) {
                result.setResponseRange(
                        remove(branch.get(i).getRequestRange(), result.getResponseRange()));
            } else if (result.hasResponseTxn()) {
                result.setResponseTxn(
                        remove(branch.get(i).getRequestTxn(), result.getResponseTxn()));
            }
        }
        return without.build();
    }
}
