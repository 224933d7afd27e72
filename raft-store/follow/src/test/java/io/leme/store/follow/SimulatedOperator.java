package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.leme.store.command.FollowState;
import io.leme.store.error.StoreError;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.FollowStatus.Phase;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.follow.PromoteRequest.Action;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Sends the requests of `leme promote` and of clients to one standby, confirms each plan, and
/// checks that the responses are true.
record SimulatedOperator(Plot plot, FakeSource etcd, StandbyOracle oracle) {
    private static final long BUMP = 1_000_000;

    void promote() {
        afterPlan(
                request(Action.PLAN),
                plan ->
                        send(
                                request(Action.PROMOTE).setFence(plan.getFence()),
                                this::requireTruthAboutFence));
    }

    void abort() {
        send(request(Action.ABORT), this::requireTruthAboutFence);
    }

    /// A fence that arrives after the abort has to be reported or removed later.
    private void requireTruthAboutFence(FollowStatus result) {
        if (result.getPhase() == Phase.FOLLOWING && oracle.hasLeftFence(result.getFence())) {
            plot.require(result.getSourceMayBeFenced(), "an abort is silent about its fence");
            plot.seen.add(Situation.FENCE_REPORTED);
        }
    }

    void force() {
        boolean knewRival = oracle.knowsRival();
        afterPlan(
                request(Action.PLAN).setRevisionBump(BUMP),
                plan -> {
                    plot.require(
                            !knewRival
                                    || !oracle.knowsRival()
                                    || plan.getWarningsList()
                                            .toString()
                                            .contains("another standby"),
                            "a forced plan is silent about another standby's fence");
                    long startMillis = plot.millis();
                    boolean follows = oracle.standby.phase() != FollowState.Phase.PROMOTED;
                    send(
                            request(Action.PROMOTE).setRevisionBump(BUMP).setFence(plan.getFence()),
                            result -> {
                                if (follows
                                        && result.getPromotedRevision() > BUMP
                                        && oracle.source().takesWrites()) {
                                    plot.require(
                                            !oracle.sawSourceSince(startMillis),
                                            "forced beside a source within reach");
                                    plot.seen.add(
                                            Situation.Undecidable.FORCED_BESIDE_HIDDEN_SOURCE);
                                }
                            });
                });
    }

    void accept() {
        afterPlan(
                request(Action.PLAN_ACCEPT),
                plan -> {
                    oracle.copy.acceptances++;
                    var _ =
                            call(request(Action.ACCEPT_SOURCE)
                                            .setRevision(plan.getHeader().getRevision()))
                                    // After a failure the outcome is unknown for a while.
                                    .whenComplete((_, failure) ->
                                            plot.scheduler.after(
                                                    failure == null
                                                            ? 0
                                                            : 2L * StandbyOracle.PATIENCE_MILLIS,
                                                    () -> oracle.copy.acceptances--));
                });
    }

    /// A linearizable read has all that some continuation of the copy had when it began.
    void read() {
        List<FakeRevision> heads =
                etcd.clusters.stream().map(cluster -> cluster.data.head).toList();
        member().ifPresent(member ->
                member.host
                        .virtual()
                        .newThread(() -> {
                            var _ =
                                    member.follower
                                            .sourceReadIndex()
                                            .await()
                                            .thenRun(() -> {
                                                if (oracle.copy.hasCopy()
                                                        && oracle.standby.phase()
                                                                == FollowState.Phase.FOLLOWING
                                                        && heads.size() == etcd.clusters.size()) {
                                                    plot.require(
                                                            heads.stream()
                                                                    .anyMatch(
                                                                            oracle.copy::includes),
                                                            "a linearizable read is stale");
                                                    plot.seen.add(Situation.READ_SERVED);
                                                }
                                            });
                        })
                        .start());
    }

    /// A write that the standby acknowledges is in its copy.
    void write() {
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("c"))
                        .setValue(ByteString.copyFromUtf8(oracle.standby.name + plot.millis()))
                        .build();
        member().ifPresent(member -> {
            CallRouter router = member.follower.router;
            var _ =
                    router.submit(
                                    0,
                                    () ->
                                            router.write(
                                                    KVGrpc.getPutMethod(),
                                                    put,
                                                    () -> {},
                                                    PutResponse::getHeader))
                            .thenAccept(response -> response.ifPresent(_ -> requireCopied(put)));
        });
    }

    private void requireCopied(PutRequest put) {
        List<FakeRevision> written =
                etcd.revisions.stream()
                        .filter(each ->
                                each.events.size() == 1
                                        && each.events
                                                .getFirst()
                                                .getKv()
                                                .getValue()
                                                .equals(put.getValue()))
                        .toList();
        plot.require(written.size() == 1, "an acknowledged write was not made exactly once");
        if (!oracle.copy.includes(written.getFirst())) {
            plot.require(
                    etcd.machines.stream()
                            .noneMatch(
                                    each -> each.cluster.data.head.continues(written.getFirst())),
                    "an acknowledged write is not in the copy");
            plot.seen.add(Situation.Undecidable.WRITE_LOST_BY_SOURCE);
        }
        plot.seen.add(Situation.WRITE_FORWARDED);
    }

    private static PromoteRequest.Builder request(Action action) {
        return PromoteRequest.newBuilder().setAction(action);
    }

    private void afterPlan(PromoteRequest.Builder request, Consumer<FollowStatus> confirmed) {
        send(
                request,
                plan -> {
                    if (plan.getPhase() != Phase.PROMOTED) {
                        plot.scheduler.after(0, () -> plot.reach(Plot.Step.AFTER_PLAN));
                        plot.scheduler.after(
                                plot.pick(List.of(1, 200, 3000)), () -> confirmed.accept(plan));
                    }
                });
    }

    private void send(PromoteRequest.Builder request, Consumer<FollowStatus> answered) {
        var _ = call(request).thenAccept(answered);
    }

    private CompletableFuture<FollowStatus> call(PromoteRequest.Builder request) {
        Optional<SimulatedFollower> member = member();
        if (member.isEmpty()) {
            return StoreError.STOPPED.failedFuture();
        }
        boolean forced = request.getRevisionBump() > 0;
        String command =
                request.getAction() + (forced ? " --force" : "") + " at " + member.get().host.name;
        plot.disturb(command);
        return member.get()
                .promote(request.build())
                .whenComplete((status, failure) -> {
                    if (failure == null) {
                        plot.tell(
                                command
                                        + ": "
                                        + status.getPhase()
                                        + " "
                                        + status.getOutcome()
                                        + (forced ? status.getWarningsList() : ""));
                        return;
                    }
                    plot.tell(command + ": " + failure.getMessage());
                    Status.Code code = Status.fromThrowable(failure).getCode();
                    plot.require(
                            code != Status.Code.INTERNAL || member.get().host.isDead(),
                            "a command has failed with an internal error");
                    if (forced && code == Status.Code.FAILED_PRECONDITION) {
                        plot.seen.add(
                                oracle.knowsRival()
                                        ? Situation.FORCE_REFUSED_FOR_RIVAL
                                        : Situation.FORCE_REFUSED);
                    }
                });
    }

    private Optional<SimulatedFollower> member() {
        return Optional.of(plot.pick(oracle.standby.seats))
                .filter(SimulatedStandby.Seat::runs)
                .map(seat -> seat.process);
    }
}
