package io.leme.store.rpc.convert;

import com.google.protobuf.ByteString;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.util.List;

/// Refuses invalid requests, with the checks in etcd's order.
///
/// Every method throws [StoreErrorException].
public final class RequestChecks {
    private final int maxTxnOps;

    public RequestChecks(int maxTxnOps) {
        this.maxTxnOps = maxTxnOps;
    }

    public void check(RangeRequest request) {
        requireKey(request.getKey());
        if (request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                || request.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
            throw new StoreErrorException(StoreError.INVALID_SORT_OPTION);
        }
    }

    public void check(PutRequest request) {
        requireKey(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw new StoreErrorException(StoreError.VALUE_PROVIDED);
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw new StoreErrorException(StoreError.LEASE_PROVIDED);
        }
    }

    public void check(DeleteRangeRequest request) {
        requireKey(request.getKey());
    }

    public void check(TxnRequest request) {
        check(request, maxTxnOps);
        DuplicateKeyCheck.check(request.getSuccessList());
        DuplicateKeyCheck.check(request.getFailureList());
    }

    /// A nested transaction may have as many operations as its parent has left of the limit.
    private void check(TxnRequest request, int operationsLeft) {
        int operations =
                Math.max(
                        request.getCompareCount(),
                        Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (operations > operationsLeft) {
            throw new StoreErrorException(StoreError.TOO_MANY_OPS);
        }
        for (Compare compare : request.getCompareList()) {
            requireKey(compare.getKey());
        }
        check(request.getSuccessList(), operationsLeft - operations);
        check(request.getFailureList(), operationsLeft - operations);
    }

    private void check(List<RequestOp> operations, int operationsLeft) {
        for (RequestOp operation : operations) {
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> check(operation.getRequestRange());
                case REQUEST_PUT -> check(operation.getRequestPut());
                case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
                case REQUEST_TXN -> check(operation.getRequestTxn(), operationsLeft);
                // As etcd answers an operation that is not set.
                case REQUEST_NOT_SET -> throw new StoreErrorException(StoreError.KEY_NOT_FOUND);
            }
        }
    }

    private static void requireKey(ByteString key) {
        if (key.isEmpty()) {
            throw new StoreErrorException(StoreError.EMPTY_KEY);
        }
    }
}
