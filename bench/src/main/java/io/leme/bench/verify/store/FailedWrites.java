package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The requests whose outcome is unknown. Each may explain one revision.
///
/// A write that puts is found by its value, which is unique. Two deletions that could explain the
/// same revision have the same keys, so the earlier one can be taken without a search.
final class FailedWrites {
    private final RecordedKeySpace keys;
    private final Map<ByteString, Call<TxnRequest, TxnResponse>> byValue = new HashMap<>();
    private final List<Call<TxnRequest, TxnResponse>> deletions = new ArrayList<>();
    private final Set<Call<TxnRequest, TxnResponse>> taken =
            Collections.newSetFromMap(new IdentityHashMap<>());

    FailedWrites(RecordedKeySpace keys) {
        this.keys = keys;
    }

    void add(Call<TxnRequest, TxnResponse> call) {
        List<RequestOp> requests = Transactions.requests(call.request()).toList();
        requests.stream()
                .filter(RequestOp::hasRequestPut)
                .forEach(op -> byValue.put(op.getRequestPut().getValue(), call));
        if (requests.stream().allMatch(RequestOp::hasRequestDeleteRange)) {
            deletions.add(call);
        }
    }

    /// Takes a request that was sent before the commit was first seen, and that makes its events.
    boolean takeCauseOf(Commit commit, long seenNanos) {
        List<Call<TxnRequest, TxnResponse>> candidates =
                commit.events().stream()
                        .filter(event -> event.getType() == Event.EventType.PUT)
                        .findFirst()
                        .map(put -> Stream.ofNullable(byValue.get(put.getKv().getValue())).toList())
                        .orElse(deletions);
        return candidates.stream()
                .filter(call -> !taken.contains(call) && call.invoked() - seenNanos < 0)
                .filter(call ->
                        TxnModel.run(call.request(), keys, commit.revision() - 1)
                                .events()
                                .equals(commit.events()))
                .min(Comparator.comparingLong(Call::invoked))
                .map(taken::add)
                .orElse(false);
    }
}
