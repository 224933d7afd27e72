package io.leme.store.follow;

import io.leme.store.base.Ticker;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.FollowState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Tells how old this member's copy may be, from the revisions that the source had at known times.
/// Thread-safe.
final class Freshness {
    /// A revision that may have taken longer to arrive has no time.
    static final Duration MAX_DELAY = Duration.ofSeconds(3);

    /// Longer than an election at the source, because the end of a watch makes its client list
    /// again.
    static final Duration MAX_AGE = Duration.ofSeconds(10);

    private static final int MAX_PENDING = 64;

    private final Ticker ticker;
    private final Supplier<Replica.Applied> applied;

    /// The readings whose revisions have not arrived.
    private final Deque<Reading> pending = new ArrayDeque<>();

    private OptionalLong currentNanos = OptionalLong.empty();
    private long generation;

    /// Since when this process has had a copy to keep current.
    private long startNanos;

    private record Reading(long askedNanos, long revision) {}

    Freshness(Ticker ticker, Supplier<Replica.Applied> applied) {
        this.ticker = ticker;
        this.applied = applied;
        this.startNanos = ticker.nanos();
    }

    /// @param revision of a linearizable read at the source, which began at `askedNanos`
    synchronized void heard(long askedNanos, long revision) {
        advance();
        if (pending.size() == MAX_PENDING) {
            pending.removeLast();
        }
        pending.addLast(new Reading(askedNanos, revision));
    }

    /// A member that has just begun to follow gets the time to reach its source.
    synchronized boolean isBehind() {
        advance();
        return ticker.nanos() - Math.max(startNanos, currentNanos.orElse(startNanos))
                > MAX_AGE.toNanos();
    }

    /// The author for the next revisions, which were written after the copy was last current.
    synchronized CommandAuthor author() {
        advance();
        if (currentNanos.isEmpty()) {
            return CommandAuthor.late(Long.MAX_VALUE);
        }
        Duration age = Duration.ofNanos(ticker.nanos() - currentNanos.getAsLong());
        return age.compareTo(MAX_DELAY) > 0
                ? CommandAuthor.late(age.toMillis())
                : CommandAuthor.NONE;
    }

    private void advance() {
        Replica.Applied now = applied.get();
        FollowState state = now.state();
        if (!state.isFollower()
                || state.phase() == FollowState.Phase.IMPORTING
                || state.generation() != generation) {
            generation = state.generation();
            pending.clear();
            currentNanos = OptionalLong.empty();
            startNanos = ticker.nanos();
        }
        while (!pending.isEmpty() && pending.getFirst().revision <= now.revision()) {
            long asked = pending.removeFirst().askedNanos;
            currentNanos = OptionalLong.of(Math.max(asked, currentNanos.orElse(asked)));
        }
    }
}
