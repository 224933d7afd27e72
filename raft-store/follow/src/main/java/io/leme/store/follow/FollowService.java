package io.leme.store.follow;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.leme.store.apply.Applier;
import io.leme.store.command.FollowState;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.follow.PromoteRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The service `lemepb.Follow`. Every member has it, because the former source of a promoted
/// cluster asks for its status before it follows in turn.
final class FollowService extends FollowGrpc.FollowImplBase {
    private final Applier state;
    private final Optional<Follower> follower;
    private final ResponseHeaderFactory headers;
    private final ReadIndex readIndex;

    /// @param follower empty on a member without `--follow`
    FollowService(
            Applier state,
            ReadIndex readIndex,
            Optional<Follower> follower,
            ResponseHeaderFactory headers) {
        this.state = state;
        this.readIndex = readIndex;
        this.follower = follower;
        this.headers = headers;
    }

    @Override
    public void status(FollowStatusRequest request, StreamObserver<FollowStatus> observer) {
        Responder.send(status(), FollowStatus.Builder::build, observer);
    }

    @Override
    public void promote(PromoteRequest request, StreamObserver<FollowStatus> observer) {
        CompletableFuture<List<String>> warnings =
                follower.isPresent()
                        ? follower.get().promote(request)
                        : readIndex.await().thenApply(_ -> List.of());
        var _ =
                warnings.thenCompose(found ->
                                status().thenApply(status -> status.addAllWarnings(found).build()))
                        .whenComplete((status, failure) -> {
                            if (failure == null) {
                                Responder.send(status, observer);
                            } else {
                                observer.onError(
                                        statusOf(StoreErrorException.causeOf(failure))
                                                .asException());
                            }
                        });
    }

    private static Status statusOf(Throwable failure) {
        return switch (failure) {
            case FollowException refused ->
                    Status.FAILED_PRECONDITION.withDescription(refused.getMessage());
            case StatusRuntimeException call ->
                    Status.UNAVAILABLE.withDescription(
                            "the source: " + FollowException.describe(call));
            default -> Responder.status(failure);
        };
    }

    private CompletableFuture<FollowStatus.Builder> status() {
        FollowState now = state.follow().state();
        FollowStatus.Builder status =
                FollowStatus.newBuilder()
                        .setHeader(headers.current())
                        .setPhase(FollowStatus.Phase.valueOf(now.phase().name()))
                        .addAllSourceEndpoints(now.source().endpoints())
                        .setFence(now.fence().id())
                        .setPromotions(now.promotions())
                        .setPromotedRevision(now.isFollower() ? 0 : now.revision())
                        .setOutcome(now.outcome());
        return follower.isPresent()
                ? follower.get().describe(status)
                : CompletableFuture.completedFuture(status);
    }
}
