package io.leme.store.server;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Decides when a starting member accepts clients. etcd's client calls all connected members in
/// turn, so a member that is still catching up would delay its share of all calls.
///
/// The wait ends when the member leads, or a linearizable read takes it no longer than a heartbeat
/// interval. That limit grows with the wait, because a round trip to the leader may be longer.
/// Status and serializable reads need no quorum, so it also ends after two election timeouts
/// without a leader, and after [#MAX_WAIT] in any case.
final class CatchUpWait implements LeaderView.Listener {
    static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /// The time that a read may take grows by this part of the time waited.
    private static final int LIMIT_GROWTH_DIVISOR = 20;

    private final Supplier<CompletableFuture<Void>> read;
    private final Ticker ticker;
    private final Duration heartbeatInterval;
    private final Duration maxLeaderless;
    private final long startNanos;
    private final AtomicLong leaderChanges = new AtomicLong();
    private final AtomicBoolean reading = new AtomicBoolean();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final BiConsumer<Duration, Runnable> later;

    /// @param read completes when this member has applied all that was committed at the call
    /// @param later runs a task after a delay
    CatchUpWait(
            Supplier<CompletableFuture<Void>> read,
            Ticker ticker,
            Duration heartbeatInterval,
            Duration electionTimeout,
            BiConsumer<Duration, Runnable> later) {
        this.read = read;
        this.ticker = ticker;
        this.heartbeatInterval = heartbeatInterval;
        this.maxLeaderless = electionTimeout.multipliedBy(2);
        this.later = later;
        this.startNanos = ticker.nanos();
    }

    /// Completes when the wait ends. Has to be called before this listens to the leadership.
    CompletableFuture<Void> start() {
        later.accept(MAX_WAIT, this::end);
        leaderChanged(OptionalLong.empty());
        return ended;
    }

    @Override
    public void elected(long term) {
        later.accept(Duration.ZERO, this::end);
    }

    @Override
    public void leaderChanged(OptionalLong leader) {
        long change = leaderChanges.incrementAndGet();
        if (leader.isEmpty()) {
            later.accept(maxLeaderless, () -> endUnlessChangedSince(change));
        } else if (reading.compareAndSet(false, true)) {
            later.accept(Duration.ZERO, this::read);
        }
    }

    private void read() {
        if (ended.isDone()) {
            return;
        }
        long now = ticker.nanos();
        long deadline =
                now + heartbeatInterval.toNanos() + (now - startNanos) / LIMIT_GROWTH_DIVISOR;
        var _ =
                read.get()
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                later.accept(heartbeatInterval, this::read);
                            } else {
                                boolean late = ticker.nanos() - deadline > 0;
                                later.accept(Duration.ZERO, late ? this::read : this::end);
                            }
                        });
    }

    private void endUnlessChangedSince(long change) {
        if (leaderChanges.get() == change) {
            end();
        }
    }

    private void end() {
        ended.complete(null);
    }
}
