package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.Health.Verdict;
import io.leme.store.consensus.LeaderView;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a sick member from leading. Its heartbeats go on, so nobody would replace it otherwise.
///
/// It transfers the leadership to a healthy member. If that fails it steps down, but only if the
/// others are a healthy quorum, or if it cannot even apply the first entry of its term.
///
/// If even that fails, because a thread or the lock of Raft hangs, it stops its heartbeats.
///
/// Threads: one calls [#check] on every tick, and another one [#judged].
public final class SickLeader {
    private static final Logger LOG = LoggerFactory.getLogger(SickLeader.class);

    /// Election timeouts between two transfers, because writes wait during each.
    private static final int RETRY_TIMEOUTS = 10;

    /// Rounds for which a member that has stepped aside may still lead.
    private static final int HANDOVER_ROUNDS = 4;

    private final LeaderView leadership;
    private final Supplier<Verdict> health;
    private final QuorumWatchdog watchdog;
    private final Ticker clock;
    private final ElectionTimeout timeout;
    private CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
    private long transferTerm = -1;
    private long retryNanos;
    private long asideRounds;

    public SickLeader(
            LeaderView leadership,
            Supplier<Verdict> health,
            QuorumWatchdog watchdog,
            Ticker clock,
            ElectionTimeout timeout) {
        this.leadership = leadership;
        this.health = health;
        this.watchdog = watchdog;
        this.clock = clock;
        this.timeout = timeout;
    }

    public void check() {
        Verdict verdict = health.get();
        if (verdict.successors().isEmpty()
                || !transfer.isDone()
                || !leadership.leader().equals(OptionalLong.of(leadership.self()))) {
            return;
        }
        boolean failed = transferTerm == leadership.term() && clock.nanos() - retryNanos < 0;
        OptionalLong successor = leadership.successor(verdict.successors()::contains);
        if (!failed && successor.isPresent()) {
            transferTo(successor.getAsLong());
        } else if (verdict.aside() || (failed && !leadership.isLeader())) {
            watchdog.resign();
        }
    }

    /// Called after each round of the judgment.
    public void judged(Verdict verdict) {
        asideRounds = verdict.aside() && watchdog.sendsHeartbeats() ? asideRounds + 1 : 0;
        if (asideRounds > HANDOVER_ROUNDS && !verdict.successors().isEmpty()) {
            watchdog.fallSilent();
        }
    }

    private void transferTo(long successor) {
        transferTerm = leadership.term();
        retryNanos = clock.nanos() + RETRY_TIMEOUTS * timeout.nanos();
        transfer = leadership.transferTo(successor, Duration.ofNanos(timeout.nanos()));
        LOG.warn(
                "handing the leadership over to {}, because this member is sick",
                Long.toHexString(successor));
    }
}
