package io.leme.bench.verify.store;

import io.leme.testbed.cluster.CallOutcome;

/// A request and its outcome. A request that has failed may still take effect, at any later time.
record Call<Q, R>(String member, long invoked, long returned, Q request, CallOutcome<R> outcome) {
    <R2> Call<Q, R2> withOutcome(CallOutcome<R2> other) {
        return new Call<>(member, invoked, returned, request, other);
    }

    @Override
    public String toString() {
        String result =
                switch (outcome) {
                    case CallOutcome.Answered<R>(R response) -> MessageText.of(response);
                    case CallOutcome.Failed<R>(String error) -> error;
                };
        return "%s answered {%s} after %d ms with {%s}"
                .formatted(
                        member, MessageText.of(request), (returned - invoked) / 1_000_000, result);
    }
}
