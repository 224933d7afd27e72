package io.leme.gateway.flow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeatPoolTest {
    private final SeatPool pool = new SeatPool(7);
    private final Map<String, PriorityLevel> levels =
            pool.configure(
                    Map.of(
                            "lender",
                            new SeatLimits(false, 5, 2, 5, 0, 0),
                            "borrower",
                            new SeatLimits(false, 2, 2, 7, 100, 100)));
    private final PriorityLevel borrower = levels.get("borrower");

    @Test
    void aLevelBorrowsLendableSeatsAndTheLenderStillGetsItsOwn() {
        assertThat(fill("borrower")).isEqualTo(5);
        assertThat(fill("lender")).isEqualTo(5);
        assertThat(pool.currentLimit(borrower)).isEqualTo(2);
    }

    @Test
    void aRequestIsRefusedAtOnceOrCanLeaveItsQueue() {
        fill("lender");
        fill("borrower");
        var seated = new FutureTask<>(() -> true);

        assertThat(pool.enqueue(levels.get("lender"), "a", seated, 0))
                .hasValue(Rejection.CONCURRENCY_LIMIT);
        assertThat(pool.enqueue(borrower, "a", seated, 0)).isEmpty();
        assertThat(pool.dequeue(borrower, "a", seated)).isTrue();
        assertThat(borrower.hasQueued()).isFalse();
        assertThat(seated.isDone()).isFalse();
    }

    @Test
    void allLevelsShareTheSparePlaces() {
        var limits = new SeatLimits(false, 1, 1, 1, 1, 1);
        Map<String, PriorityLevel> two = pool.configure(Map.of("a", limits, "b", limits));

        assertThat(
                        Stream.of("a", "b")
                                .map(name ->
                                        IntStream.range(0, 100)
                                                .filter(i ->
                                                        pool.enqueue(
                                                                        two.get(name),
                                                                        "flow" + i,
                                                                        new FutureTask<>(
                                                                                () -> true),
                                                                        20)
                                                                .isEmpty())
                                                .count()))
                .containsExactly(22L, 2L);
    }

    @Test
    void concurrentRequestsAllRunWithinTheLimitAndLoseNoSeat() {
        var running = new AtomicInteger();
        var started = new AtomicInteger();
        var withinLimit = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 100; i++) {
                String flow = "user" + i % 3;
                threads.execute(() -> {
                    started.incrementAndGet();
                    var seated = new CompletableFuture<Boolean>();
                    if (pool.enqueue(borrower, flow, () -> seated.complete(true), 0).isEmpty()
                            && seated.join()) {
                        withinLimit.addAndGet(running.incrementAndGet() <= 5 ? 1 : 0);
                        eventually(() -> started.get() == 100);
                        running.decrementAndGet();
                        pool.release(borrower, flow);
                    }
                });
            }
        }

        assertThat(withinLimit).hasValue(100);
        assertThat(fill("borrower")).isEqualTo(5);
    }

    private long fill(String level) {
        return IntStream.range(0, 10).filter(_ -> pool.trySeat(levels.get(level), "a")).count();
    }
}
