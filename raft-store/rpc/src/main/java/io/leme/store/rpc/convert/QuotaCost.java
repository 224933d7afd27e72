package io.leme.store.rpc.convert;

import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.List;

/// Estimates the bytes that a request adds to the state, as etcd does for its quota. A transaction
/// counts as its larger branch.
public final class QuotaCost {
    public static final long LEASE_BYTES = 64;
    private static final long BYTES_PER_KEY = 256;

    private QuotaCost() {}

    public static long of(PutRequest request) {
        return BYTES_PER_KEY + request.getKey().size() + request.getValue().size();
    }

    public static long of(TxnRequest request) {
        return Math.max(of(request.getSuccessList()), of(request.getFailureList()));
    }

    private static long of(List<RequestOp> operations) {
        long cost = 0;
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                cost += of(operation.getRequestPut());
            } else if (operation.hasRequestTxn()) {
                cost += of(operation.getRequestTxn());
            }
        }
        return cost;
    }
}
