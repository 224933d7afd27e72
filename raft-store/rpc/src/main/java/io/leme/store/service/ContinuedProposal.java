package io.leme.store.service;

import io.leme.store.command.Result;
import io.leme.store.error.StoreErrorException;
import io.leme.store.telemetry.CallStages;
import io.leme.store.telemetry.StageRecorder;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The result of a proposal that may need further work, with the stages of that proposal.
final class ContinuedProposal extends CompletableFuture<Result> implements StageRecorder {
    private final StageRecorder proposal;

    private ContinuedProposal(StageRecorder proposal) {
        this.proposal = proposal;
    }

    /// Returns a future that completes as `result` does.
    static CompletableFuture<Result> of(
            CompletableFuture<Result> proposal, CompletableFuture<Result> result) {
        if (!(proposal instanceof StageRecorder staged)) {
            return result;
        }
        var continued = new ContinuedProposal(staged);
        var _ =
                result.handle((value, failure) ->
                        failure == null
                                ? continued.complete(value)
                                : continued.completeExceptionally(
                                        StoreErrorException.causeOf(failure)));
        return continued;
    }

    @Override
    public List<CallStages.Stage> stages(long beganNanos, long endedNanos) {
        return proposal.stages(beganNanos, endedNanos);
    }
}
