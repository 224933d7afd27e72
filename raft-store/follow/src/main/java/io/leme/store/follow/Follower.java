package io.leme.store.follow;

import io.leme.common.file.DurableFiles;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.Result;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.service.LeaseOperations;
import io.leme.store.telemetry.Metrics;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.PromoteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a member that `--follow` adds. After a promotion it stays out of the way of calls,
/// until the cluster is fenced and follows its successor.
public final class Follower implements AutoCloseable {
    static final String DIVERGED =
            "the source does not continue the copy, which is kept; unless the source returns or"
                    + " a snapshot proves its history, run 'leme promote' with --force or"
                    + " --accept-source";

    private static final String OWN_DATA =
            "this cluster has taken writes through a member without --follow, so it can't follow";
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REMINDER = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
    private static final int MAX_PROMOTE_CALLS = 8;

    private final FollowerParts parts;
    final Replica replica;
    private final ExecutorService threads;
    private final Semaphore promoteCalls = new Semaphore(MAX_PROMOTE_CALLS);
    private final LeaderLoop loop;
    final SourceMonitor monitor;
    private final FenceGuard guard;
    final CallRouter router;
    private final CompletableFuture<Void> complete = new CompletableFuture<>();

    /// Only a former source may have data of its own.
    private volatile boolean wasFenced;

    public Follower(FollowerParts parts, FollowSettings settings) {
        this.parts = parts;
        this.replica = new Replica(parts, settings);
        this.threads = replica.newThreads("follow");
        this.loop = new LeaderLoop(replica);
        this.monitor = new SourceMonitor(replica, threads);
        this.router = new CallRouter(replica, monitor);
        this.guard = new FenceGuard(replica);
        var lostSource = new LostSourceCheck(replica, monitor, loop);
        loop.members.serve(
                FollowerMembers.Question.OBJECTION,
                () -> CompletableFuture.supplyAsync(lostSource::objection, threads));
    }

    /// Has to be called when the log is replayed, and [#applied] is called for each later entry.
    ///
    /// @throws InvalidSettingsException if the data directory has other data
    public void start() {
        applied();
        try {
            SourceCheck.requireNoOwnData(replica);
            FollowState state = replica.state();
            if (state.isFollower()
                    && !state.hasDiverged()
                    && !replica.hasSameEndpoints()
                    && SourceCheck.requireOneCluster(
                                    parts.settings(), replica.settings, replica::connect)
                            != state.source().clusterId()) {
                throw SourceCheck.otherSource(state);
            }
        } catch (FollowException refused) {
            throw new InvalidSettingsException("--follow: " + refused.getMessage());
        }
        DurableFiles.deleteTree(replica.directory());
        DurableFiles.createDirectories(replica.directory());
        parts.leadership()
                .addListener(
                        new LeaderView.Listener() {
                            @Override
                            public void leaderChanged(OptionalLong leader) {
                                replica.changes.signal();
                            }
                        });
        for (Runnable task :
                List.of(loop, monitor, guard, this::superviseAttempts, this::superviseCopy)) {
            var _ =
                    CompletableFuture.runAsync(task, threads)
                            .whenComplete((_, failure) -> {
                                if (!threads.isShutdown()) {
                                    LOG.error("following has stopped on this member", failure);
                                }
                            });
        }
    }

    /// Called by the apply thread after each entry of a standby.
    public void applied() {
        replica.refresh();
        if (hasData()) {
            complete.complete(null);
        }
    }

    /// Logs how promotions end, and aborts one that takes too long, whatever the leader waits for.
    private void superviseAttempts() {
        FollowState state = replica.state();
        while (true) {
            FollowState before = state;
            Predicate<FollowState> isSame = before::isSameStep;
            if (!replica.changes.until(() -> !isSame.test(replica.state()), Promotion.TIMEOUT)
                    && before.phase() == Phase.PROMOTING) {
                try {
                    replica.update(
                            now -> isSame.test(now) ? now.aborted(Promotion.TIMED_OUT) : now);
                } catch (StoreErrorException failure) {
                    LOG.warn("cannot abort the promotion: {}", failure.getMessage());
                }
            }
            state = replica.state();
            if (!isSame.test(state) && state.phase() == Phase.PROMOTED) {
                LOG.info("promoted at revision {}: {}", state.revision(), state.outcome());
            } else if (before.phase() == Phase.PROMOTING && state.phase() == Phase.FOLLOWING) {
                LOG.warn("the promotion was aborted: {}", state.outcome());
            }
        }
    }

    /// Logs the alarms that last, and upgrades the format when all members allow it.
    private void superviseCopy() {
        var reminder = new RetryPause(parts.ticker(), REMINDER, REMINDER);
        List<String> before = List.of();
        while (true) {
            List<String> alarms = alarms();
            if (!alarms.equals(before)) {
                reminder.reset();
            } else if (reminder.isOver()) {
                alarms.forEach(alarm -> LOG.error("{}", alarm));
                reminder.next();
            }
            before = alarms;
            if (replica.state().isFollower() && !replica.stagesSnapshots() && loop.leads()) {
                try {
                    loop.members.raiseFormat();
                } catch (FollowException | StoreErrorException failure) {
                    LOG.debug("the format stays: {}", failure.getMessage());
                }
            }
            replica.pause(CHECK_INTERVAL);
        }
    }

    /// What needs an operator. They are no alarms of etcd's API, which jobs disarm.
    private List<String> alarms() {
        FollowState state = replica.state();
        List<String> alarms = new ArrayList<>();
        guard.secondWriter().ifPresent(alarms::add);
        if (guard.mayBeFenced()) {
            alarms.add(FenceGuard.MAY_BE_FENCED);
        }
        if (state.isFollower() && monitor.isFencedByOther()) {
            alarms.add(SourceMonitor.FENCED_BY_OTHER);
        }
        if (state.hasDiverged()) {
            alarms.add(DIVERGED);
        }
        if (state.phase() == Phase.NONE && parts.state().revision() > 1 && !isFormerSource()) {
            alarms.add(OWN_DATA);
        }
        return alarms;
    }

    private boolean isFormerSource() {
        if (replica.isFenced()) {
            wasFenced = true;
        }
        return wasFenced;
    }

    /// Completes when this member first has a complete copy.
    public CompletableFuture<Void> complete() {
        return complete.copy();
    }

    boolean hasData() {
        return parts.state().isComplete()
                && (replica.state().phase() != Phase.NONE || isFormerSource());
    }

    private void requireData() {
        if (!hasData()) {
            throw new StoreErrorException(StoreError.FOLLOWER_INCOMPLETE);
        }
    }

    /// Views for clients, which never show a part of a snapshot.
    public ReadView openView() {
        requireData();
        ReadView view = parts.state().open();
        if (!hasData()) {
            view.close();
            throw new StoreErrorException(StoreError.FOLLOWER_INCOMPLETE);
        }
        return view;
    }

    /// Makes reads linearizable with the writes of the source.
    public ReadIndex sourceReadIndex() {
        if (replica.settings.mode() == FollowSettings.Mode.VIEW) {
            return parts.readIndex();
        }
        return new Barrier(
                parts.readIndex(),
                () ->
                        replica.state().isFollower()
                                ? router.awaitSource()
                                : parts.readIndex()
                                        .await()
                                        .thenCompose(_ ->
                                                replica.state().isFollower()
                                                        ? router.awaitSource()
                                                        : CompletableFuture.completedFuture(null)));
    }

    /// For health checks: a standby is ready with a complete copy, also without its source.
    public ReadIndex healthReadIndex() {
        return new Barrier(
                parts.readIndex(), () -> parts.readIndex().await().thenRun(this::requireData));
    }

    private record Barrier(ReadIndex own, Supplier<CompletableFuture<Void>> barrier)
            implements ReadIndex {
        @Override
        public CompletableFuture<Void> await() {
            return barrier.get();
        }

        @Override
        public CompletableFuture<Void> confirmLeadership() {
            return own.confirmLeadership();
        }
    }

    public LeaseOperations.Renewer renewer(LeaseOperations.Renewer own) {
        return lease ->
                replica.state().isFollower()
                        ? router.submit(0, () -> router.renew(lease))
                                .thenCompose(ttl ->
                                        ttl.map(CompletableFuture::completedFuture)
                                                .orElseGet(() -> own.renew(lease)))
                        : own.renew(lease);
    }

    /// For automatic compactions, which on a standby wait until the source has made them too.
    public CompletableFuture<Result> proposeCompaction(Command command) {
        if (replica.state().isFollower() && command instanceof Compact(long revision)) {
            loop.limitCompaction(revision);
            return CompletableFuture.completedFuture(new Result.Compacted(replica.revision()));
        }
        return parts.proposer().propose(command);
    }

    CompletableFuture<List<String>> promote(PromoteRequest request, Runnable authorize) {
        if (!promoteCalls.tryAcquire()) {
            return StoreError.TOO_MANY_REQUESTS.failedFuture();
        }
        return CompletableFuture.supplyAsync(
                        () ->
                                new Promotion(replica, monitor, router, loop, guard, authorize)
                                        .run(request),
                        threads)
                .whenComplete((_, _) -> promoteCalls.release());
    }

    CompletableFuture<FollowStatus.Builder> describe(FollowStatus.Builder status) {
        List<String> problems = alarms();
        status.setDiverged(replica.state().hasDiverged())
                .setSourceMayBeFenced(guard.mayBeFenced())
                .setSecondWriter(guard.secondWriter().isPresent());
        if (status.getPhase() == FollowStatus.Phase.PROMOTED) {
            return CompletableFuture.completedFuture(
                    status.setProblem(String.join("; ", problems)));
        }
        if (status.getPhase() == FollowStatus.Phase.NONE && !hasData()) {
            status.setPhase(FollowStatus.Phase.IMPORTING)
                    .addAllSourceEndpoints(replica.settings.endpointTexts());
        }
        status.setSourceRevision(monitor.sourceRevision())
                .setLagSeconds(monitor.lagSeconds())
                .setForwardsWrites(replica.settings.mode() == FollowSettings.Mode.FORWARDING);
        return loop.members
                .askLeader(FollowerMembers.Question.PROBLEM)
                .exceptionally(_ -> "this member can't reach a leader that has --follow")
                .thenApply(problem -> {
                    if (!problem.isEmpty()) {
                        problems.add(problem);
                    }
                    return status.setProblem(String.join("; ", problems));
                });
    }

    public void register(Metrics metrics) {
        metrics.gauge(
                "leme_store_follow_active",
                "Whether the cluster follows another one. 1 is yes, 0 is no.",
                () -> replica.state().phase() == Phase.PROMOTED ? 0 : 1);
        metrics.gauge(
                "leme_store_follow_lag_seconds",
                "Time that a revision of the source takes to arrive. Grows while none does.",
                monitor::lagSeconds);
        metrics.gauge(
                "leme_store_follow_lag_revisions",
                "Revisions that were seen at the source and have not arrived.",
                () ->
                        replica.state().isFollower()
                                ? (double)
                                        Math.max(0, monitor.sourceRevision() - replica.revision())
                                : 0);
        metrics.gauge(
                "leme_store_follow_diverged",
                "Whether the copy is kept though the source does not continue it.",
                () -> replica.state().hasDiverged() ? 1 : 0);
        metrics.gauge(
                "leme_store_follow_source_fenced",
                "Whether the source may still have the fence of an aborted promotion.",
                () -> guard.mayBeFenced() ? 1 : 0);
        metrics.gauge(
                "leme_store_follow_second_writer",
                "Whether the former source of this promoted cluster takes writes.",
                () -> guard.secondWriter().isPresent() ? 1 : 0);
        metrics.counter(
                "leme_store_follow_snapshots_total",
                "Snapshots that have replaced the copy, and forced promotions.",
                () -> replica.state().generation());
        metrics.counter(
                "leme_store_follow_comparisons_total",
                "Comparisons in which this member found its keys equal to the source's.",
                loop.comparisons::sum);
    }

    @Override
    public void close() throws InterruptedException {
        threads.shutdownNow();
        router.close();
        if (!threads.awaitTermination(1, TimeUnit.SECONDS)) {
            LOG.debug("closing while a thread of the standby still runs");
        }
    }
}
