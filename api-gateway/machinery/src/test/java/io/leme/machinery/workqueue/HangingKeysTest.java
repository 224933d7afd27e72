package io.leme.machinery.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.clock.ClusterClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangingKeysTest {
    private static final int HEALTHY = -1;

    private final AtomicLong nanos = new AtomicLong();
    private final ClusterClock clock = new ClusterClock(() -> Instant.EPOCH, nanos::get);
    private final Semaphore timeouts = new Semaphore(0);
    private final AtomicInteger workers = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private final AtomicBoolean served = new AtomicBoolean();

    @AfterEach
    void endAllRequests() {
        timeouts.release(1000);
    }

    @ParameterizedTest
    @CsvSource({"2, 60, 60, true", "2, 200, 128, false", "1, 5, 1, false"})
    void stuckWorkersGetHelpUpToABoundUnlessTheQueueIsSerial(
            int size, int keys, int stuck, boolean reached) {
        try (WorkQueue<Integer> queue = queueWithHangingKeys(size, keys)) {
            queue.add(HEALTHY);
            advanceTwoSeconds();

            assertThat(workers).hasValue(stuck);
            assertThat(served.get()).isEqualTo(reached);
        }
    }

    @Test
    void retriesOfKeysThatHungLeaveTheUsualWorkersFree() {
        try (WorkQueue<Integer> queue = queueWithHangingKeys(2, 60)) {
            advanceTwoSeconds();
            advanceTwoSeconds();
            timeouts.release(hanging.getAndSet(0));
            advanceTwoSeconds();
            queue.add(HEALTHY);
            awaitStandstill();

            assertThat(workers).hasValue(32);
            assertThat(served).isTrue();
        }
    }

    private WorkQueue<Integer> queueWithHangingKeys(int size, int keys) {
        Executor counting =
                work -> {
                    workers.incrementAndGet();
                    Thread.startVirtualThread(() -> {
                        work.run();
                        workers.decrementAndGet();
                    });
                };
        var threads = new QueueThreads("test", counting, clock.unscaledTimers(), () -> {});
        var queue =
                new WorkQueue<Integer>(
                        threads,
                        size,
                        ExponentialBackoff.upTo(Duration.ofSeconds(1)),
                        this::process);
        IntStream.range(0, keys).forEach(queue::add);
        return queue;
    }

    private boolean process(int key) throws InterruptedException {
        if (key == HEALTHY) {
            served.set(true);
        } else {
            hanging.incrementAndGet();
            timeouts.acquire();
        }
        return key == HEALTHY;
    }

    private void advanceTwoSeconds() {
        awaitStandstill();
        for (int tick = 0; tick < 8; tick++) {
            nanos.addAndGet(Duration.ofMillis(250).toNanos());
            clock.runDueTimers();
            awaitStandstill();
        }
    }

    /// Waits until each worker hangs or has ended.
    private void awaitStandstill() {
        while (workers.get() != hanging.get()) {
            LockSupport.parkNanos(200_000);
        }
    }
}
