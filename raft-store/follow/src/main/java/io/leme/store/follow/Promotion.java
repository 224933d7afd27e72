package io.leme.store.follow;

import io.leme.store.command.Fence;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.MetaChange.BumpRevision;
import io.leme.store.command.SourceNotes;
import io.leme.store.config.FollowSettings;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.wire.follow.PromoteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans, begins and aborts a promotion on the member that an operator has called. The leader does
/// the rest ([Switchover]), so nothing depends on the caller once it has begun. Throws
/// [FollowException] for a request that would not be safe.
///
/// @param authorize throws unless the caller is root at the source now
record Promotion(
        Replica replica,
        SourceMonitor monitor,
        CallRouter router,
        LeaderLoop loop,
        FenceGuard guard,
        Runnable authorize) {
    /// Writes wait no longer than this for a promotion, which is then aborted.
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    static final String TIMED_OUT =
            "the source was not fenced and drained within " + TIMEOUT.toSeconds() + " s";

    /// @return the warnings of a plan
    List<String> run(PromoteRequest request) {
        FollowState state = replica.current();
        boolean forced = request.getRevisionBump() > 0;
        boolean accepts =
                request.getAction() == PromoteRequest.Action.PLAN_ACCEPT
                        || request.getAction() == PromoteRequest.Action.ACCEPT_SOURCE;
        if (replica.settings.mode() == FollowSettings.Mode.VIEW && !accepts) {
            throw new FollowException("the store of 'leme up --follow' can't be promoted");
        }
        if (state.phase() == Phase.NONE || state.phase() == Phase.IMPORTING) {
            throw new FollowException("the standby has no complete copy of its source yet");
        }
        if (state.phase() == Phase.PROMOTED && replica.isFenced()) {
            throw new FollowException(
                    "another cluster has fenced this one, which does not follow it yet");
        }
        switch (request.getAction()) {
            case PLAN -> {
                if (forced && state.isFollower()) {
                    return planForced(request);
                }
                guard.findSecondWriter();
                return state.phase() == Phase.FOLLOWING
                        ? plan(state)
                        : guard.secondWriter().stream().toList();
            }
            case PROMOTE -> {
                if (forced) {
                    force(request);
                } else {
                    promote(new Fence(request.getFence()));
                }
            }
            case ABORT -> abort();
            case PLAN_ACCEPT -> {
                return planAcceptance();
            }
            case ACCEPT_SOURCE -> accept(request.getRevision());
            case UNRECOGNIZED -> throw new FollowException("unknown action");
        }
        return List.of();
    }

    private List<String> plan(FollowState state) {
        loop.requireNoAlarm();
        SourceMember source = source();
        List<String> warnings = rivalWarnings();
        if (SourceCheck.requireStatus(source).getVersion().startsWith("3.5.")
                && replica.parts.state().auth().enabled()) {
            warnings.add(
                    "while it is fenced, etcd 3.5 lets any client change users and turn off"
                            + " authentication, until it restarts. Let only the standby reach it,"
                            + " and stop it right after the promotion");
        }
        if (SourceCheck.isFollower(source.followStatus())) {
            throw new FollowException(
                    "the source is a standby itself, and has to be promoted first");
        }
        Switchover.requireNoOtherAlarm(source.alarms(), state.fence().next());
        // A connection of its own, because the monitor gives up one on which a hash blocks reads.
        try (var hashed = replica.connect(source.endpoint())) {
            new KeyComparison(replica, hashed).compareHashes(0);
            warnings.addAll(new SourceClients(replica).warnings(hashed.members().getMembersList()));
        }
        return warnings;
    }

    private List<String> rivalWarnings() {
        List<String> warnings = new ArrayList<>();
        if (replica.notes().rival() == SourceNotes.Rival.GONE) {
            warnings.add("another standby once fenced the source; check that it takes no writes");
        }
        return warnings;
    }

    private List<String> planAcceptance() {
        requireDiverged();
        SourceCheck.requireOneCluster(replica.parts.settings(), replica.settings, replica::connect);
        List<String> warnings = new ArrayList<>();
        warnings.add(
                "the copy of revision "
                        + replica.revision()
                        + " and its history are dropped; 'leme snapshot save' keeps them");
        warnings.addAll(
                replica.askEach(
                        replica.settings.endpoints(),
                        source ->
                                Optional.of(
                                        "%s is at revision %d"
                                                .formatted(
                                                        source.endpoint(),
                                                        source.header().getRevision()))));
        return warnings;
    }

    private void accept(long planned) {
        requireDiverged();
        if (planned != 0 && planned != replica.revision()) {
            throw new FollowException("the copy has changed since the plan");
        }
        String problem = Waits.result(loop.members.askLeader(FollowerMembers.Question.ACCEPT));
        // So that the response shows the new copy.
        replica.current();
        if (!problem.isEmpty()) {
            throw new FollowException(problem);
        }
    }

    private void requireDiverged() {
        loop.requireNoAlarm();
        if (!replica.state().hasDiverged()) {
            throw new FollowException("the copy has not diverged from a source");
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
        if (replica.state().hasDiverged()) {
            throw new FollowException(Follower.DIVERGED);
        }
        router.awaitUsers();
        authorize.run();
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
        guard.removeAborted();
    }

    private void abort() {
        replica.update(now -> isPromotable(now) ? now.aborted("aborted by an operator") : now);
        guard.removeAborted();
        if (guard.mayBeFenced()) {
            throw new FollowException("the promotion is aborted, but " + FenceGuard.MAY_BE_FENCED);
        }
    }

    private List<String> planForced(PromoteRequest request) {
        List<String> warnings = rivalWarnings();
        warnings.addAll(requireLostSource(request));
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
                    seen == 0 || replica.state().hasDiverged()
                            ? "this member does not know the last revision of the source, so it"
                                    + " may be any number of revisions behind"
                            : ("the standby is at least %d revisions behind, and may lack the"
                                            + " writes of the last %.0f s")
                                    .formatted(
                                            Math.max(0, seen - view.revision()),
                                            Math.ceil(monitor.lagSeconds()) + 1));
        }
        if (!replica.parts.state().follow().isComplete()) {
            warnings.add("the next revision has arrived only in part, and that part is kept");
        }
        if (!replica.parts.state().alarms().isEmpty()) {
            warnings.add("the standby has an alarm, and refuses writes until that is disarmed");
        }
        return warnings;
    }

    private void force(PromoteRequest request) {
        var planned = new Fence(request.getFence());
        if (replica.state().isFollower()) {
            requireLostSource(request);
        }
        long highest = Math.max(replica.revision(), monitor.sourceRevision());
        long bump =
                request.getTimeMillis() > 0
                        ? BumpRevision.beyond(highest, request.getTimeMillis()).revision() - highest
                        : request.getRevisionBump();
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

    private List<String> requireLostSource(PromoteRequest request) {
        return new LostSourceCheck(replica, monitor, loop).run(request.getAllowTwoWriters());
    }
}
