package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class SharedBarrierTest {
    private final Queue<Runnable> rounds = new ArrayDeque<>();
    private Runnable duringRound = () -> {};
    private final SharedBarrier barrier = new SharedBarrier(() -> duringRound.run(), rounds::add);

    @Test
    void callersShareARoundThatOneOfThemCannotCancel() {
        CompletableFuture<Void> first = barrier.await();
        barrier.await().cancel(true);
        CompletableFuture<Void> last = barrier.await();
        assertThat(first).isNotDone();

        rounds.remove().run();

        assertThat(first).isCompleted();
        assertThat(last).isCompleted();
        assertThat(rounds).isEmpty();
    }

    @Test
    void aCallerDuringARoundWaitsForTheNext() {
        List<CompletableFuture<Void>> late = new ArrayList<>();
        duringRound =
                () -> {
                    late.add(barrier.await());
                    assertThat(rounds).as("rounds that would overlap").isEmpty();
                };
        CompletableFuture<Void> early = barrier.await();

        rounds.remove().run();
        assertThat(early).isCompleted();
        assertThat(late.getFirst()).isNotDone();

        rounds.remove().run();
        assertThat(late.getFirst()).isCompleted();
    }

    @Test
    void aFailureReachesOnlyTheCallersOfItsRound() {
        var failure = new FollowException("unreachable");
        duringRound =
                () -> {
                    throw failure;
                };
        CompletableFuture<Void> failed = barrier.await();
        rounds.remove().run();
        assertThat(failed.exceptionNow()).isSameAs(failure);

        duringRound = () -> {};
        CompletableFuture<Void> next = barrier.await();
        rounds.remove().run();
        assertThat(next).isCompleted();
    }
}
