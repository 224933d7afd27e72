package io.leme.common.recipe;

import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.List;
import java.util.function.Predicate;

/// The keys and leases of a recipe's caller. The recipe passes all failures on.
public interface RecipeKeys {
    RangeResponse range(RangeRequest request);

    TxnResponse txn(TxnRequest request);

    /// Runs a transaction although the call has failed or was cancelled, perhaps later. It is
    /// harmless at any time, and a failure is not reported.
    void cleanUp(TxnRequest request);

    /// @return the ID
    long grant(LeaseGrantRequest request);

    /// @return the seconds; negative if there is no such lease
    long timeToLive(LeaseTimeToLiveRequest request);

    /// Whether the client has given its call up.
    boolean isAbandoned();

    /// A failure of the recipe itself, for which etcd has the code UNKNOWN.
    RuntimeException failure(String text);

    /// The steps of a call that stays open.
    interface Wait {
        /// Whether the caller would rather give up than wait any longer.
        boolean isOver();

        /// Runs a transaction that may be repeated, and fails if the call has been cancelled.
        TxnResponse step(TxnRequest request);

        /// Passes on the responses for some watchers until `isLast` says so. It may return sooner,
        /// also without a response.
        void watch(List<WatchCreateRequest> watchers, Predicate<WatchResponse> isLast);
    }
}
