package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.command.FollowState;
import io.leme.store.command.FollowState.Phase;
import io.leme.store.command.MemberAlarm;
import io.leme.store.command.SourceNotes;
import io.leme.store.command.SourceNotes.Rival;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.ResponseHeader;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps each member connected to a member of the source that responds, and measures the lag once a
/// second. It also removes the fences of aborted promotions, which may arrive at the source late.
final class SourceMonitor implements Runnable {
    static final String FENCED_BY_OTHER = "another standby has fenced the source";

    private static final Logger LOG = LoggerFactory.getLogger(SourceMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Replica replica;
    private final Executor threads;
    private final SourceIdentity identity;
    private final RetryPause pause;
    private final RetryPause refusalPause;
    private final AtomicReference<@Nullable SourceMember> healthy = new AtomicReference<>();
    private volatile long sourceRevision;
    private volatile boolean fencedByOther;
    private volatile Duration lastLag = Duration.ZERO;

    /// The start of the measurement that is under way, if there is one.
    private volatile OptionalLong measuredNanos = OptionalLong.empty();

    /// The revision that ends that measurement; 0 until the source has told it.
    private long awaited;

    /// Whether a member has refused the credentials since the last pause.
    private boolean wasRefused;

    SourceMonitor(Replica replica, Executor threads) {
        this.replica = replica;
        this.threads = threads;
        this.identity = new SourceIdentity(replica);
        this.pause =
                new RetryPause(
                        replica.parts.ticker(), INTERVAL.dividedBy(4), INTERVAL.multipliedBy(2));
        this.refusalPause =
                new RetryPause(
                        replica.parts.ticker(), INTERVAL.multipliedBy(2), Duration.ofSeconds(15));
    }

    @Nullable SourceMember member() {
        return healthy.get();
    }

    /// Makes the monitor try the next member.
    void failed(SourceMember member) {
        if (healthy.compareAndSet(member, null)) {
            replica.changes.signal();
        }
    }

    /// The source is stale then, so it counts as unreachable.
    boolean isFencedByOther() {
        return fencedByOther || replica.notes().rival() == Rival.FENCING;
    }

    long sourceRevision() {
        return sourceRevision;
    }

    double lagSeconds() {
        Duration waiting = replica.since(measuredNanos.orElseGet(replica::nanos));
        return isNeeded() ? Math.max(lastLag.toNanos(), waiting.toNanos()) / 1e9 : 0;
    }

    private boolean isNeeded() {
        return replica.state().phase() != Phase.PROMOTED;
    }

    @Override
    public void run() {
        while (!Thread.currentThread().isInterrupted()) {
            if (replica.changes.until(this::isNeeded, Duration.ofHours(1))) {
                FollowState before = replica.state();
                replica.settings.endpoints().forEach(this::use);
                // Each login is costly for a source that answers.
                Duration time = (wasRefused || before.hasDiverged() ? refusalPause : pause).next();
                wasRefused = false;
                replica.changes.until(() -> !replica.state().equals(before), time);
            }
        }
    }

    private void use(URI endpoint) {
        if (!isNeeded()) {
            return;
        }
        beginMeasurement();
        try {
            watchOver(replica.connect(endpoint));
        } catch (StatusRuntimeException | FollowException | StoreErrorException failure) {
            LOG.debug("{}: {}", endpoint, FollowException.describe(failure));
            if (failure instanceof StatusRuntimeException refused
                    && !SourceMember.isTransient(refused)
                    && !SourceMember.is(refused, StoreError.NOT_FOR_LEARNERS)) {
                replica.outdatedUsers.failed(endpoint, refused);
                wasRefused = true;
            }
        }
        awaited = 0;
        if (!isNeeded()) {
            measuredNanos = OptionalLong.empty();
        }
    }

    private void watchOver(SourceMember source) {
        boolean used = false;
        try {
            SourceCheck.requireVersion(source.status().getVersion());
            while (isNeeded() && (!used || source.equals(member()))) {
                beginMeasurement();
                Replica.Applied before = replica.applied();
                long askedNanos = replica.nanos();
                ResponseHeader header = source.header();
                if (!identity.hasClusterId(header)) {
                    return;
                }
                replica.outdatedUsers.accepted(source);
                boolean continues =
                        before.state().isCurrentCopy()
                                && CallRouter.continues(before, header)
                                && (used || isSource(source));
                if (continues || !before.state().isCurrentCopy()) {
                    sourceRevision = header.getRevision();
                }
                checkFences(source, continues);
                boolean hasCopy = before.state().isCurrentCopy() || before.state().hasDiverged();
                if (!used && (!hasCopy || (continues && fencedByOther))) {
                    // No other member would do better, and each login is costly for the source.
                    replica.changes.until(() -> !replica.state().equals(before.state()), INTERVAL);
                    continue;
                }
                if (fencedByOther || !continues) {
                    return;
                }
                replica.freshness.heard(askedNanos, header.getRevision());
                if (!used) {
                    used = true;
                    healthy.set(source);
                    replica.changes.signal();
                } else {
                    pause.reset();
                    refusalPause.reset();
                    wasRefused = false;
                }
                FollowState state = before.state();
                measure(state);

                replica.changes.until(
                        () -> !source.equals(member()) || !replica.state().equals(state), INTERVAL);
            }
        } finally {
            healthy.set(null);
            close(source, used);
        }
    }

    private boolean isSource(SourceMember source) {
        identity.requireNoSplit(source);
        return identity.mayBeSource(source);
    }

    private void beginMeasurement() {
        measuredNanos = OptionalLong.of(measuredNanos.orElseGet(replica::nanos));
    }

    private void measure(FollowState state) {
        awaited = awaited == 0 ? sourceRevision : awaited;
        if (replica.awaitRevision(state, awaited, INTERVAL.dividedBy(2))) {
            lastLag = replica.since(measuredNanos.orElseThrow());
            measuredNanos = OptionalLong.empty();
            awaited = 0;
        }
    }

    /// The state here may be outdated, which is safe: an attempt that has ended never begins again.
    ///
    /// @param continues whether it has the history of the copy. No other can tell that a fence is
    ///   gone.
    private void checkFences(SourceMember source, boolean continues) {
        SourceNotes before = replica.notes();
        List<MemberAlarm> alarms =
                source.status().getErrorsCount() > 0 ? source.alarms() : List.of();
        FollowState state = replica.state();

        if (state.isFollower()
                && state.phase() != Phase.PROMOTING
                && alarms.stream().anyMatch(state.fence()::covers)) {
            source.remove(state.fence());
        }
        if (state.isFollower() && alarms.stream().anyMatch(state.fence()::isOfOtherFollower)) {
            fencedByOther = true;
            replica.note(notes -> notes.withRival(Rival.FENCING));
        } else if (continues) {
            fencedByOther = false;
            if (before.rival() == Rival.FENCING) {
                replica.note(notes -> notes.equals(before) ? notes.withRival(Rival.GONE) : notes);
            }
        }
    }

    /// Writes that are in flight still get their responses.
    private void close(SourceMember source, boolean used) {
        if (!used || Thread.currentThread().isInterrupted()) {
            source.close();
            return;
        }
        var _ =
                CompletableFuture.runAsync(
                        () -> {
                            try (source) {
                                replica.pause(Replica.TIMEOUT);
                            }
                        },
                        threads);
    }
}
