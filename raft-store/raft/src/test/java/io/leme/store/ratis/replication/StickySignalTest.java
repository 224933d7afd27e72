package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the thread that applies entries waits with.
@Timeout(300)
class StickySignalTest {
    private static final int TIMES = 100_000;

    private final StickySignal signal = new StickySignal("test", Ticker.SYSTEM, usual -> usual);

    @Test
    void aSignalBeforeTheWaitEndsItAtOnceAndNoOther() throws InterruptedException {
        signal.signal();

        assertThat(signal.await(1, TimeUnit.DAYS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void thePaceReplacesTheTimeout() throws InterruptedException {
        var paced = new StickySignal("test", Ticker.SYSTEM, _ -> Duration.ofMillis(1));

        assertThat(paced.await(1, TimeUnit.DAYS)).isFalse();
    }

    @Test
    @Tag("slow")
    void whoeverLooksAndThenWaitsMissesNothing() throws InterruptedException {
        AtomicInteger committed = new AtomicInteger();
        AtomicInteger applied = new AtomicInteger();
        Semaphore answers = new Semaphore(0);
        Thread applying =
                Thread.ofPlatform()
                        .start(() -> {
                            while (applied.get() < TIMES) {
                                if (applied.get() == committed.get()) {
                                    waitForCommit();
                                } else {
                                    applied.incrementAndGet();
                                    answers.release();
                                }
                            }
                        });

        for (int i = 1; i <= TIMES; i++) {
            committed.set(i);
            signal.signal();
            // Spins to hit the moment before the wait, but leaves a busy processor to the other.
            for (int spins = 0; spins < 1_000 && applied.get() < i; spins++) {
                Thread.onSpinWait();
            }
            answers.acquire();
        }

        applying.join();
    }

    private void waitForCommit() {
        try {
            assertThat(signal.await(1, TimeUnit.DAYS)).isTrue();
        } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
        }
    }
}
