package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CatchUpWaitTest {
    private static final Duration HEARTBEAT = Duration.ofMillis(100);
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final Queue<Due> tasks = new PriorityQueue<>(Comparator.comparingLong(Due::nanos));
    private final List<CompletableFuture<Void>> reads = new ArrayList<>();
    private long nowNanos;
    private final CatchUpWait wait =
            new CatchUpWait(
                    this::read,
                    () -> nowNanos,
                    HEARTBEAT,
                    ELECTION,
                    (delay, task) -> tasks.add(new Due(nowNanos + delay.toNanos(), task)));
    private final CompletableFuture<Void> ended = wait.start();

    private record Due(long nanos, Runnable task) {}

    @Test
    void aFollowerWaitsUntilAReadIsQuick() {
        follow();
        pass(ELECTION.multipliedBy(3));
        reads.getLast().complete(null);
        pass(Duration.ZERO);
        reads.getLast().completeExceptionally(new IllegalStateException("the leader changed"));
        pass(HEARTBEAT);
        assertThat(ended).isNotDone();

        reads.getLast().complete(null);
        pass(Duration.ZERO);

        assertThat(ended).isDone();
        assertThat(reads).hasSize(3);
    }

    @Test
    void aFollowerFarFromItsLeaderWaitsForSecondsOnly() {
        follow();
        for (int i = 0; i < 12; i++) {
            pass(HEARTBEAT.multipliedBy(2));
            reads.getLast().complete(null);
            pass(Duration.ZERO);
        }

        assertThat(ended).isDone();
    }

    @Test
    void aLeaderDoesNotWait() {
        wait.elected(1);
        pass(Duration.ZERO);

        assertThat(ended).isDone();
    }

    @Test
    void withoutALeaderTheWaitEndsAfterTwoElectionTimeouts() {
        pass(ELECTION);
        assertThat(ended).isNotDone();
        pass(ELECTION);
        assertThat(ended).isDone();
    }

    @Test
    void aFollowerThatLosesItsLeaderWaitsTwoElectionTimeoutsForTheNext() {
        follow();
        pass(ELECTION.multipliedBy(3));
        wait.leaderChanged(OptionalLong.empty());
        pass(ELECTION);
        assertThat(ended).isNotDone();
        pass(ELECTION);
        assertThat(ended).isDone();
    }

    @Test
    void aFollowerThatStaysBehindStopsWaitingAndReading() {
        follow();
        pass(CatchUpWait.MAX_WAIT);
        assertThat(ended).isDone();

        reads.getLast().complete(null);
        pass(ELECTION);
        assertThat(reads).hasSize(1);
    }

    private void follow() {
        wait.leaderChanged(OptionalLong.of(2));
        pass(Duration.ZERO);
    }

    private CompletableFuture<Void> read() {
        reads.add(new CompletableFuture<>());
        return reads.getLast();
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
        while (!tasks.isEmpty() && tasks.element().nanos <= nowNanos) {
            tasks.remove().task.run();
        }
    }
}
