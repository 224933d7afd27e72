package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.PromoteRequest;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.MemberListRequest;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;

/// Plans, begins and aborts a promotion on the member that an operator has called. The leader does
/// the rest ([Switchover]), so nothing depends on the caller once it has begun. Throws
/// [FollowException] for a request that would not be safe.
record Promotion(Replica replica, SourceMonitor monitor, CallRouter router, LeaderLoop loop) {
    /// Writes wait no longer than this for a promotion, which is then aborted.
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// @return the warnings of a plan
    List<String> run(PromoteRequest request) {
        FollowState state = replica.current();
        boolean forced = request.getRevisionBump() > 0;
        if (replica.settings.mode() == FollowSettings.Mode.VIEW) {
            throw new FollowException("the store of 'leme up --follow' can't be promoted");
        }
        if (state.phase() == Phase.NONE || state.phase() == Phase.IMPORTING) {
            throw new FollowException("the follower has no complete copy of its source yet");
        }
        if (state.phase() == Phase.PROMOTED && replica.isFenced()) {
            throw new FollowException(
                    "another cluster has fenced this one, which does not follow it yet");
        }
        switch (request.getAction()) {
            case PLAN -> {
                if (forced && state.isFollower()) {
                    return planForced();
                }
                return state.phase() == Phase.FOLLOWING ? plan(state) : List.of();
            }
            case PROMOTE -> {
                if (forced) {
                    force(request.getRevisionBump(), new Fence(request.getFence()));
                } else {
                    promote(new Fence(request.getFence()));
                }
            }
            case ABORT -> abort();
            case UNRECOGNIZED -> throw new FollowException("unknown action");
        }
        return List.of();
    }

    private List<String> plan(FollowState state) {
        loop.requireNoAlarm();
        SourceMember source = source();
        SourceCheck.requireVersion(source.status().getVersion());
        FollowStatus.Phase theirs = source.followStatus().getPhase();
        if (theirs != FollowStatus.Phase.NONE && theirs != FollowStatus.Phase.PROMOTED) {
            throw new FollowException(
                    "the source is a follower itself, and has to be promoted first");
        }
        Switchover.requireNoOtherAlarm(source.alarms(), state.fence().next());
        // A connection of its own, because the monitor gives up one on which a hash blocks reads.
        try (var hashed = replica.connect(source.endpoint())) {
            new KeyComparison(replica, hashed).compareHashes(0);
            var members =
                    hashed.read(
                            ClusterGrpc.getMemberListMethod(),
                            MemberListRequest.getDefaultInstance());
            return new SourceClients(replica.settings).warnings(members.getMembersList());
        }
    }

    /// A member of the source, when this one has caught up with it.
    private SourceMember source() {
        catchUp();
        return router.repeat((source, _) -> source)
                .orElseThrow(() -> new StoreErrorException(StoreError.FOLLOW_CONFLICT));
    }

    private void catchUp() {
        if (monitor.isFencedByOther()) {
            throw new FollowException(SourceMonitor.FENCED_BY_OTHER);
        }
        router.awaitUsers();
    }

    private void promote(Fence planned) {
        if (replica.state().phase() == Phase.FOLLOWING) {
            // Writes must not wait for a backlog, nor for a source that has gone since the plan.
            catchUp();
        }
        replica.update(now ->
                now.phase() == Phase.FOLLOWING && now.fence().equals(planned) && now.isCurrentCopy()
                        ? now.promoting()
                        : now);
        replica.changes.until(
                () -> replica.state().phase() != Phase.PROMOTING, TIMEOUT.multipliedBy(2));
    }

    private void abort() {
        FollowState state =
                replica.update(
                        now -> isPromotable(now) ? now.aborted("aborted by an operator") : now);
        if (!state.isFollower()) {
            return;
        }
        List<String> problems = new ArrayList<>();
        for (URI endpoint : replica.settings.endpoints()) {
            try (var source = replica.connect(endpoint)) {
                source.remove(state.fence());
                return;
            } catch (StatusRuntimeException failure) {
                problems.add(FollowException.describe(failure));
            }
        }
        throw new FollowException(
                "the promotion is aborted, but the source may stay fenced until the follower"
                        + " reaches it again: "
                        + String.join("; ", problems));
    }

    private List<String> planForced() {
        requireLostSource();
        List<String> warnings = new ArrayList<>();
        try (ReadView view = replica.parts.state().open()) {
            String arrival =
                    new Stamps(view)
                            .newest()
                            .map(stamp ->
                                    " (received at "
                                            + Instant.ofEpochMilli(stamp.timeMillis())
                                            + ")")
                            .orElse("");
            warnings.add(
                    "all writes after revision %d%s are lost".formatted(view.revision(), arrival));
            long seen = monitor.sourceRevision();
            warnings.add(
                    seen == 0
                            ? "this member has not reached the source since its start, so it may be"
                                    + " any number of revisions behind"
                            : ("the follower is at least %d revisions behind, and may lack the"
                                            + " writes of the last %.0f s")
                                    .formatted(
                                            Math.max(0, seen - view.revision()),
                                            Math.ceil(monitor.lagSeconds()) + 1));
        }
        if (!replica.parts.state().follow().isComplete()) {
            warnings.add("the next revision has arrived only in part, and that part is kept");
        }
        if (!replica.parts.state().alarms().isEmpty()) {
            warnings.add("the follower has an alarm, and refuses writes until that is disarmed");
        }
        return warnings;
    }

    private void force(long bump, Fence planned) {
        if (replica.state().isFollower()) {
            requireLostSource();
        }
        long highest = Math.max(replica.revision(), monitor.sourceRevision());
        if (bump < 2 || bump > Long.MAX_VALUE / 2 - highest) {
            throw new FollowException("the revision can't be bumped by " + bump);
        }
        replica.update(now ->
                isPromotable(now) && now.fence().equals(planned)
                        ? now.forced(highest + bump, "forced after revision " + replica.revision())
                        : now);
    }

    private static boolean isPromotable(FollowState state) {
        return state.phase() == Phase.FOLLOWING || state.phase() == Phase.PROMOTING;
    }

    private void requireLostSource() {
        for (URI endpoint : replica.settings.endpoints()) {
            try (var source = replica.connect(endpoint)) {
                source.header();
            } catch (StatusRuntimeException failure) {
                if (SourceMember.isTransient(failure)
                        && !(failure.getCause() instanceof SSLException)) {
                    continue;
                }
            }
            throw new FollowException(
                    "the source still runs at "
                            + endpoint
                            + "; stop it, or promote without --force");
        }
    }
}
