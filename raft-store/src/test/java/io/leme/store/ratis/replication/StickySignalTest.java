package io.leme.store.ratis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the thread that applies entries waits with.
@Timeout(300)
class StickySignalTest {
    private static final int TIMES = 100_000;

    private final StickySignal signal = new StickySignal("test", Ticker.SYSTEM);

    @Test
    void aSignalBeforeTheWaitEndsItAtOnceAndNoOther() throws InterruptedException {
        signal.signal();

        assertThat(signal.await(1, TimeUnit.DAYS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void whoeverLooksAndThenWaitsMissesNothing() throws InterruptedException {
        AtomicInteger committed = new AtomicInteger();
        AtomicInteger applied = new AtomicInteger();
        Thread applying =
                Thread.ofPlatform()
                        .start(() -> {
                            while (applied.get() < TIMES) {
                                if (applied.get() == committed.get()) {
                                    waitForCommit();
                                } else {
                                    applied.incrementAndGet();
                                }
                            }
                        });

        for (int i = 1; i <= TIMES; i++) {
            committed.set(i);
            signal.signal();
            while (applied.get() < i) {
                Thread.onSpinWait();
            }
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
