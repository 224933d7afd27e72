package io.leme.store.service.cluster;

import io.leme.store.apply.Applier;
import io.leme.store.command.MetaChange.SetTimeBack;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Proposer;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.Stamps;
import io.leme.store.mvcc.revision.RevisionStamp;
import io.leme.store.storage.StateFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sets the time of the state back after the cluster's clock was ahead.
///
/// A clock that is behind also makes the state seem to be in the future, and must not cost
/// revisions their times. So the leader needs one of these signs that the clock is right now:
///
/// - it shows what this process expects from the time that it first read;
/// - the revisions from the future span less time than has passed since the one before them;
/// - it has stayed so for as long as they span, at least an hour and at most a day.
///
/// [#run] has to be called several times a second, by one thread.
public final class TimeCorrection {
    private static final Logger LOG = LoggerFactory.getLogger(TimeCorrection.class);
    private static final long MIN_WAIT_MILLIS = Duration.ofHours(1).toMillis();
    private static final long MAX_WAIT_MILLIS = Duration.ofDays(1).toMillis();

    private final RevisionClock clock;
    private final LeaderView leadership;
    private final Applier state;
    private final Proposer proposer;
    private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);
    private volatile boolean due;

    /// The first time of the cluster that the state was not ahead of.
    private RevisionClock.@Nullable Reading first;

    /// Since when the state is ahead of a steady clock.
    private RevisionClock.@Nullable Reading aheadSince;

    /// @param proposer proposes for the member itself, not for a client
    public TimeCorrection(
            RevisionClock clock, LeaderView leadership, Applier state, Proposer proposer) {
        this.clock = clock;
        this.leadership = leadership;
        this.state = state;
        this.proposer = proposer;
    }

    /// Whether the time has to be set back, for which the state needs format 4.
    public boolean isDue() {
        return due;
    }

    public void run() {
        if (clock.confirmed() == null) {
            return;
        }
        long stateMillis = clock.stateMillis();
        var now = new RevisionClock.Reading(clock.millis(), clock.read().nanos());
        if (stateMillis - now.wallMillis() <= ClockComparison.MAX_LAG_MILLIS) {
            first = first == null ? now : first;
            aheadSince = null;
            due = false;
            return;
        }
        if (aheadSince == null || now.hasJumpedSince(aheadSince)) {
            aheadSince = now;
        }
        long waitedMillis = now.wallMillis() - aheadSince.wallMillis();
        due = leadership.isLeader() && isRight(now, waitedMillis);
        if (due && attempt.isDone() && state.format() >= StateFormat.TIME_LIMITS) {
            LOG.warn(
                    "setting the time of the state back from {} to {}",
                    Instant.ofEpochMilli(stateMillis),
                    Instant.ofEpochMilli(now.wallMillis()));
            attempt = proposer.propose(new SetTimeBack(now.wallMillis()));
        }
    }

    private boolean isRight(RevisionClock.Reading now, long waitedMillis) {
        if (first != null && !now.hasJumpedSince(first)) {
            return true;
        }
        try (ReadView view = state.open()) {
            var stamps = new Stamps(view);
            Optional<RevisionStamp> future = stamps.afterTime(now.wallMillis());
            if (future.isEmpty()) {
                return true;
            }
            long span = stamps.newest().orElseThrow().timeMillis() - future.get().timeMillis();
            return waitedMillis >= Math.clamp(span, MIN_WAIT_MILLIS, MAX_WAIT_MILLIS)
                    || stamps.atTime(now.wallMillis())
                            .filter(before -> span <= now.wallMillis() - before.timeMillis())
                            .isPresent();
        }
    }
}
