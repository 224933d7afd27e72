package io.leme.machinery.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.clock.ClusterClock;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class WorkQueueTest {
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(1), Duration.ofMillis(4));

    private volatile Instant now = Instant.EPOCH;
    private final ClusterClock clock =
            new ClusterClock(() -> now, () -> Instant.EPOCH.until(now).toNanos());

    /// Each key with the millisecond at which it was processed.
    private final List<String> processed = new CopyOnWriteArrayList<>();

    @Test
    void aKeyWaitsOnceAndNothingRunsWhileTheQueueIsPaused() {
        WorkQueue<String> queue = queue(1, _ -> true);
        queue.pause();
        List.of("a", "b", "a").forEach(queue::add);
        advanceMillis(1);

        queue.resume();
        advanceMillis(1);

        assertThat(processed).containsExactly("a@1", "b@1");
    }

    @Test
    void aKeyThatIsAddedWhileItIsProcessedWaitsForThatAndHoldsUpNoOther() throws Exception {
        var begun = new Semaphore(0);
        var release = new CountDownLatch(1);
        WorkQueue<String> queue =
                queue(
                        4,
                        _ -> {
                            begun.release();
                            release.await();
                            return true;
                        });
        queue.add("a");
        begun.acquire();
        List.of("a", "a", "b").forEach(queue::add);
        begun.acquire();
        assertThat(processed).containsExactly("a@0", "b@0");
        assertThat(clock.isIdle()).isFalse();

        release.countDown();
        advanceMillis(1);

        assertThat(processed).containsExactly("a@0", "b@0", "a@0");
    }

    @Test
    void thePauseDoublesUpToTheLongestAndBeginsAnewAfterASuccess() {
        WorkQueue<String> queue =
                queue(
                        1,
                        _ ->
                                switch (processed.size()) {
                                    case 2 -> throw ApiErrors.serviceUnavailable("down");
                                    case 3 -> throw new StackOverflowError();
                                    case 5, 7 -> true;
                                    default -> false;
                                });
        queue.add("a");
        advanceMillis(20);
        queue.add("a");
        advanceMillis(20);

        assertThat(processed).containsExactly("a@0", "a@1", "a@3", "a@7", "a@11", "a@20", "a@21");
        assertThat(BACKOFF.after(Integer.MAX_VALUE)).isEqualTo(BACKOFF.longest());
    }

    @Test
    void theEarliestAdditionCountsUnlessTheKeyIsRemovedOrTheQueueClosed() {
        WorkQueue<String> queue = queue(1, _ -> true);
        List.of(3, 2, 4).forEach(millis -> queue.addAfter("a", Duration.ofMillis(millis)));
        List.of("b", "c", "d").forEach(key -> queue.addAfter(key, Duration.ofMillis(5)));
        queue.add("b");
        queue.remove("c");
        advanceMillis(6);
        queue.addAfter("e", Duration.ofMillis(1));
        queue.close();
        queue.add("f");
        advanceMillis(2);

        assertThat(processed).containsExactly("b@0", "a@2", "d@5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void threadsOfItsOwnRetryAndAreInterruptedAtTheEnd(boolean virtual) throws Exception {
        var attempts = new CountDownLatch(3);
        var interrupted = new CountDownLatch(1);
        WorkQueue.Processor<String> processor =
                _ -> {
                    attempts.countDown();
                    try {
                        new CountDownLatch(attempts.getCount() == 0 ? 1 : 0).await();
                    } catch (InterruptedException _) {
                        interrupted.countDown();
                    }
                    return false;
                };
        var threads = virtual ? QueueThreads.virtual("test") : QueueThreads.platform("test");
        var queue = new WorkQueue<>(threads, 1, BACKOFF, processor);
        queue.add("a");
        attempts.await();

        queue.close();

        interrupted.await();
        queue.addAfter("ignored", Duration.ZERO);
    }

    private WorkQueue<String> queue(int workers, WorkQueue.Processor<String> processor) {
        return new WorkQueue<>(
                QueueThreads.inCluster("test", clock),
                workers,
                BACKOFF,
                key -> {
                    processed.add(key + "@" + now.toEpochMilli());
                    return processor.process(key);
                });
    }

    private void advanceMillis(int millis) {
        for (int i = 0; i < millis; i++) {
            while (!clock.isIdle() && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(100_000);
            }
            now = now.plusMillis(1);
            clock.runDueTimers();
        }
    }
}
