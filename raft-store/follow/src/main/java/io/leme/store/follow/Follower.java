package io.leme.store.follow;

import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.leme.store.apply.Applier;
import io.leme.store.command.Command;
import io.leme.store.command.Compact;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.Result;
import io.leme.store.config.FollowSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.rpc.ClientPort;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.LeaseOperations;
import io.leme.store.storage.files.DurableFiles;
import io.leme.store.telemetry.Metrics;
import io.leme.wire.follow.FollowStatus;
import io.leme.wire.follow.PromoteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a member that `--follow` adds. After a promotion it stays out of the way of calls,
/// until the cluster is fenced and follows its successor.
public final class Follower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Follower.class);
    private static final int MAX_PROMOTE_CALLS = 8;

    private final FollowerParts parts;
    private final Replica replica;
    private final ExecutorService threads;
    private final Semaphore promoteCalls = new Semaphore(MAX_PROMOTE_CALLS);
    private final LeaderLoop loop;
    private final SourceMonitor monitor;
    private final CallRouter router;
    private final CompletableFuture<Void> complete = new CompletableFuture<>();

    public Follower(FollowerParts parts, FollowSettings settings) {
        this.parts = parts;
        this.replica = new Replica(parts, settings);
        this.threads = replica.newThreads("follow");
        this.loop = new LeaderLoop(replica);
        this.monitor = new SourceMonitor(replica, threads);
        this.router = new CallRouter(replica, monitor);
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
                        new Leadership.Listener() {
                            @Override
                            public void leaderChanged(OptionalLong leader) {
                                replica.changes.signal();
                            }
                        });
        for (Runnable task : List.of(loop, monitor, this::superviseAttempts)) {
            var _ =
                    CompletableFuture.runAsync(task, threads)
                            .whenComplete((_, failure) -> {
                                if (!threads.isShutdown()) {
                                    LOG.error("following has stopped on this member", failure);
                                }
                            });
        }
    }

    /// Called by the apply thread after each entry of a follower.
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
            Predicate<FollowState> isSame =
                    now -> now.phase() == before.phase() && now.fence().equals(before.fence());
            if (!replica.changes.until(() -> !isSame.test(replica.state()), Promotion.TIMEOUT)
                    && before.phase() == Phase.PROMOTING) {
                try {
                    replica.update(now ->
                            isSame.test(now)
                                    ? now.aborted(
                                            "the source was not fenced and drained within "
                                                    + Promotion.TIMEOUT.toSeconds()
                                                    + " s")
                                    : now);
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

    /// Completes when this member first has a complete copy.
    public CompletableFuture<Void> complete() {
        return complete.copy();
    }

    private boolean hasData() {
        return parts.state().isComplete()
                && (replica.state().phase() != Phase.NONE || parts.state().revision() > 1);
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
                callers ->
                        replica.state().isFollower()
                                ? router.awaitSource()
                                : parts.readIndex()
                                        .await(callers)
                                        .thenCompose(_ ->
                                                replica.state().isFollower()
                                                        ? router.awaitSource()
                                                        : CompletableFuture.completedFuture(null)));
    }

    /// For health checks: a follower is ready with a complete copy, also without its source.
    public ReadIndex healthReadIndex() {
        return new Barrier(
                parts.readIndex(),
                callers -> parts.readIndex().await(callers).thenRun(this::requireData));
    }

    private record Barrier(ReadIndex own, IntFunction<CompletableFuture<Void>> barrier)
            implements ReadIndex {
        @Override
        public CompletableFuture<Void> await() {
            return await(1);
        }

        @Override
        public CompletableFuture<Void> await(int callers) {
            return barrier.apply(callers);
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

    /// For automatic compactions, which on a follower wait until the source has made them too.
    public CompletableFuture<Result> proposeCompaction(Command command) {
        if (replica.state().isFollower() && command instanceof Compact(long revision)) {
            loop.limitCompaction(revision);
            return CompletableFuture.completedFuture(new Result.Compacted(replica.revision()));
        }
        return parts.proposer().propose(command);
    }

    /// Adds what following needs to the services of a member.
    ///
    /// @param follower empty on a member without `--follow`
    public static ClientPort.Extension extension(
            Optional<Follower> follower,
            Applier state,
            ReadIndex readIndex,
            CallerAuthenticator callers) {
        return (services, headers) -> {
            List<ServerServiceDefinition> all = new ArrayList<>(services);
            follower.map(it ->
                            new ForwardingInterceptor(
                                    it.replica, it.router, it::hasData, callers, headers))
                    .ifPresent(interceptor ->
                            all.replaceAll(
                                    service -> ServerInterceptors.intercept(service, interceptor)));
            all.add(new FollowService(state, readIndex, follower, headers).bindService());
            return all;
        };
    }

    CompletableFuture<List<String>> promote(PromoteRequest request) {
        if (!promoteCalls.tryAcquire()) {
            return StoreError.TOO_MANY_REQUESTS.failedFuture();
        }
        return CompletableFuture.supplyAsync(
                        () -> new Promotion(replica, monitor, router, loop).run(request), threads)
                .whenComplete((_, _) -> promoteCalls.release());
    }

    CompletableFuture<FollowStatus.Builder> describe(FollowStatus.Builder status) {
        if (status.getPhase() == FollowStatus.Phase.NONE && !hasData()) {
            status.setPhase(FollowStatus.Phase.IMPORTING)
                    .addAllSourceEndpoints(replica.settings.endpointTexts());
        }
        status.setSourceRevision(monitor.sourceRevision())
                .setLagSeconds(monitor.lagSeconds())
                .setForwardsWrites(replica.settings.mode() == FollowSettings.Mode.FORWARDING);
        OptionalLong leader = parts.leadership().leader();
        CompletableFuture<String> problem =
                leader.isPresent()
                        ? loop.problemOf(leader.getAsLong())
                        : StoreError.NO_LEADER.failedFuture();
        if (monitor.isFencedByOther()) {
            problem = CompletableFuture.completedFuture(SourceMonitor.FENCED_BY_OTHER);
        }
        return problem.exceptionally(_ -> "this member can't reach a leader")
                .thenApply(status::setProblem);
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
            LOG.debug("closing while a thread of the follower still runs");
        }
    }
}
