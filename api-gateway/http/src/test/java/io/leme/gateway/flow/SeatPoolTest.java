package io.leme.gateway.flow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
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
    void aRequestIsRefusedAtOnceOrAfterItsWait() {
        fill("lender");
        fill("borrower");

        assertThat(pool.awaitSeat(levels.get("lender"), "a", Duration.ofHours(1), 0))
                .hasValue(Rejection.CONCURRENCY_LIMIT);
        assertThat(pool.awaitSeat(borrower, "a", Duration.ZERO, 0)).hasValue(Rejection.TIME_OUT);
        Thread.currentThread().interrupt();
        assertThat(pool.awaitSeat(borrower, "a", Duration.ofHours(1), 0))
                .hasValue(Rejection.CANCELLED);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(borrower.hasQueued()).isFalse();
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
                    if (pool.awaitSeat(borrower, flow, Duration.ofMinutes(1), 0).isEmpty()) {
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
