package io.leme.store.server;

import io.leme.store.apply.Applier;
import io.leme.store.base.Ticker;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.Result;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Proposer;
import io.leme.store.error.StoreError;
import io.leme.store.lease.LeaseClock;
import io.leme.store.lease.LeaseReader;
import io.leme.store.lease.PauseGrace;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.txn.LargeDeletion;
import io.leme.store.service.cluster.FormatUpgrade;
import io.leme.store.storage.StateFormat;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Connects the lease clock of a member to its state, its log and its leadership.
public final class MemberLeases implements LeaderView.Listener {
    private static final Duration EXPIRY_CHECK = Duration.ofMillis(100);

    /// The interval of checks while leases expire. It is short, because other writes wait behind
    /// all expiries of one check.
    private static final Duration NEXT_BATCH = Duration.ofMillis(5);

    private final Applier state;
    private final PauseGrace grace = new PauseGrace(Ticker.SYSTEM);
    private final LeaseClock clock;

    /// Refuses everything until the log is open.
    private volatile Proposer proposer = _ -> StoreError.NO_LEADER.failedFuture();

    /// Whether the next batch of expiries is scheduled. Used by the timer thread alone.
    private boolean expiring;

    /// While the cluster is a standby, only its source expires leases.
    private volatile boolean suspended;

    private volatile @Nullable FormatUpgrade upgrade;

    /// The expiries of the present check that wait for the size of their lease. Used by the timer
    /// thread alone.
    private final Map<Long, CompletableFuture<Boolean>> unmeasured = new LinkedHashMap<>();

    /// Loads the leases of `state`, whose log must not be open yet.
    public MemberLeases(Applier state, Duration electionTimeout) {
        this.state = state;
        this.clock =
                new LeaseClock(
                        Ticker.SYSTEM,
                        electionTimeout,
                        () -> suspended || grace.isActive(),
                        this::proposeExpiry);
        load();
        followed();
    }

    /// Gives each lease its full time to live at a promotion, because it was renewed at the source.
    public void followed() {
        boolean follower = state.follow().state().isFollower();
        if (suspended && !follower) {
            load();
        }
        suspended = follower;
    }

    public LeaseClock clock() {
        return clock;
    }

    /// Replaces the leases of the clock by those of the state.
    public void load() {
        try (ReadView view = state.open()) {
            clock.replaced(new LeaseReader(view.rows())::forEach);
        }
    }

    /// Expires leases from now on, whenever this member leads.
    public void start(Proposer log, LeaderView leadership, PeriodicTasks tasks) {
        proposer = log;
        leadership.addListener(this);
        tasks.schedule(
                EXPIRY_CHECK,
                () -> {
                    grace.tick();
                    if (tasks.isIdle()) {
                        grace.expectLateTick();
                    }
                    if (!expiring) {
                        expire(tasks);
                    }
                });
    }

    /// Lets a lease of any size expire in one revision, if all members agree to the format for
    /// that.
    public void join(FormatUpgrade created) {
        upgrade = created;
    }

    /// Apply can't refuse an expiry, so the format is raised before it. The timer thread reads no
    /// storage.
    private CompletableFuture<Result> proposeExpiry(long id, long term) {
        var expiry = new ExpireLease(id, term);
        FormatUpgrade formats = upgrade;
        if (formats == null || state.format() >= StateFormat.LARGE_DELETIONS) {
            return proposer.propose(expiry);
        }
        return unmeasured
                .computeIfAbsent(id, _ -> new CompletableFuture<>())
                .thenCompose(large ->
                        large
                                ? formats.raiseTo(StateFormat.LARGE_DELETIONS)
                                        .handle((_, _) -> expiry)
                                        .thenCompose(proposer::propose)
                                : proposer.propose(expiry));
    }

    private void expire(PeriodicTasks tasks) {
        expiring = false;
        if (clock.expireDue() && !suspended) {
            expiring = true;
            tasks.submitAfter(NEXT_BATCH, () -> expire(tasks));
        }
        if (!unmeasured.isEmpty()) {
            var batch = new LinkedHashMap<>(unmeasured);
            unmeasured.clear();
            var _ =
                    CompletableFuture.supplyAsync(
                                    () -> largeAmong(batch.keySet()), Thread::startVirtualThread)
                            .whenComplete((large, failure) ->
                                    batch.forEach((id, result) -> {
                                        var _ =
                                                failure == null
                                                        ? result.complete(large.contains(id))
                                                        : result.completeExceptionally(failure);
                                    }));
        }
    }

    /// Reads for all expiries of a check at once, so that they are still proposed together.
    private List<Long> largeAmong(Set<Long> leases) {
        try (ReadView view = state.open()) {
            return leases.stream()
                    .filter(id -> LargeDeletion.isNeededFor(id, view.rows()))
                    .toList();
        }
    }

    @Override
    public void elected(long term) {
        if (state.isFirstTermAfterRestore(term)) {
            clock.electedAfterImport(term);
        } else {
            clock.elected(term);
        }
    }

    @Override
    public void deposed() {
        clock.deposed();
    }
}
