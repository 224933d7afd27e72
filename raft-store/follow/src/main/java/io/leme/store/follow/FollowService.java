package io.leme.store.follow;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.leme.store.apply.Applier;
import io.leme.store.command.FollowState;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.follow.PromoteRequest.Action;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The service `lemepb.Follow`. Every member has it, because the former source of a promoted
/// cluster asks for its status before it follows in turn.
final class FollowService extends FollowGrpc.FollowImplBase {
    private final Applier state;
    private final Optional<Follower> follower;
    private final ResponseHeaderFactory headers;
    private final ReadIndex readIndex;
    private final CallerAuthenticator callers;
    private final String writer;

    FollowService(FollowerExtension member, ResponseHeaderFactory headers) {
        this.state = member.state();
        this.readIndex = member.readIndex();
        this.follower = member.follower();
        this.callers = member.callers();
        this.writer = member.writer().orElse("");
        this.headers = headers;
    }

    @Override
    public void status(FollowStatusRequest request, StreamObserver<FollowStatus> observer) {
        Responder.send(status(), FollowStatus.Builder::build, observer);
    }

    @Override
    public void promote(PromoteRequest request, StreamObserver<FollowStatus> observer) {
        CompletableFuture<FollowStatus> remarks =
                follower.isPresent()
                        ? promote(follower.get(), request)
                        : readIndex.await().thenApply(_ -> FollowStatus.getDefaultInstance());
        var _ =
                remarks.thenCompose(found ->
                                status().thenApply(status -> status.mergeFrom(found).build()))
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

    private CompletableFuture<FollowStatus> promote(Follower member, PromoteRequest request) {
        if (request.getAllowTwoWriters() && member.replica.outdatedUsers.areOutdated()) {
            return CompletableFuture.failedFuture(member.replica.outdatedUsers.refusal());
        }
        // Forked, so that a client that gives up does not look like a failure of the source.
        Context context = Context.current().fork();
        return member.promote(request, context.wrap(() -> authorize(member.router)))
                .thenApply(FollowStatus.newBuilder()::addAllWarnings)
                .thenCompose(remarks ->
                        request.getAction() == Action.PLAN && member.replica.state().isFollower()
                                ? member.router.submit(0, () -> completePlan(member, remarks))
                                : CompletableFuture.completedFuture(remarks.build()));
    }

    /// A planned promotion needs a caller who is root at the source now. Other commands have to
    /// work without the source, so the copied users decide about them.
    private void authorize(CallRouter router) {
        router.rights.current(callers).requireRoot();
        router.repeat((source, _) -> {
            router.rights.requireSameWriter(source);
            return true;
        });
    }

    private static FollowStatus completePlan(Follower member, FollowStatus.Builder remarks) {
        remarks.addAllSettings(new UncopiedSettings(member.replica).lines(member.monitor.member()));
        if (member.replica.outdatedUsers.areOutdated()) {
            remarks.addWarnings(
                    "users have changed at the source and were not copied, so old"
                            + " passwords and rights become valid again");
        }
        return remarks.build();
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
                        .setWriterIdentity(writer)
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
