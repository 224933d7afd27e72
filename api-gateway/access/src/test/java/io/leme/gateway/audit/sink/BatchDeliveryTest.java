package io.leme.gateway.audit.sink;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.audit.sink.BatchBuffer.BatchThrottle;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.memory.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchDeliveryTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final long BUFFER_BYTES = 32 * 1024;

    private final MemoryBudget memory = new MemoryBudget(32 * BUFFER_BYTES, System::nanoTime);
    private final RequestMetrics scraped = new RequestMetrics(() -> 0);
    private final List<Integer> batches = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch receiver = new CountDownLatch(0);

    @Test
    void fullBatchesAreSentAtOnceAndTheRestWhenTheGatewayStops() {
        try (Delivery delivery = start(batch(100, 3, NEVER), Long.MAX_VALUE, NEVER)) {
            deliver(delivery, 7, 10);
            eventually(() -> batches.size() == 2);
        }

        assertThat(batches).containsExactly(3, 3, 1);
        assertThat(memory.residentBytes()).isZero();
    }

    @Test
    void aBatchThatDoesNotFillIsSentAfterItsWait() {
        try (Delivery delivery =
                start(batch(100, 3, Duration.ofMillis(1)), Long.MAX_VALUE, NEVER)) {
            deliver(delivery, 1, 10);
            eventually(() -> batches.equals(List.of(1)));
        }
    }

    @Test
    void aBatchIsSplitByItsBytes() {
        try (Delivery delivery = start(batch(100, 100, NEVER), 2500, NEVER)) {
            deliver(delivery, 5, 1000);
        }

        assertThat(batches).containsExactly(2, 2, 1);
    }

    @Test
    void behindASinkThatHangsEventsBeyondTheBufferSizeAreDropped() {
        receiver = new CountDownLatch(1);
        try (Delivery delivery = start(batch(4, 1, NEVER), Long.MAX_VALUE, NEVER)) {
            deliver(delivery, 1, 10);
            eventually(() -> batches.size() == 1);
            deliver(delivery, 10, 10);
            receiver.countDown();
        }

        assertThat(batches).hasSize(5);
        assertThat(scraped.scrape()).contains("error_total{plugin=\"buffered\"} 6.0");
    }

    @Test
    void behindASinkThatHangsMemoryIsBoundedAndTheGatewayStillStops() {
        receiver = new CountDownLatch(1);
        try (Delivery delivery =
                start(batch(10_000, 1, NEVER), Long.MAX_VALUE, Duration.ofMillis(1))) {
            deliver(delivery, 100, 1000);
            assertThat(memory.residentBytes()).isBetween(BUFFER_BYTES - 1100, BUFFER_BYTES);
        }

        eventually(() -> memory.residentBytes() == 0);
        assertThat(scraped.scrape())
                .contains(
                        "error_total{plugin=\"buffered\"} 70.0",
                        "error_total{plugin=\"log\"} 30.0");
    }

    @Test
    void theThrottleHoldsBatchesBackUntilTheGatewayStops() {
        var throttled =
                new AuditSettings.Mode.Batch(
                        100, 1, NEVER, Optional.of(new AuditSettings.Throttle(1e-6, 2)));
        try (Delivery delivery = start(throttled, Long.MAX_VALUE, NEVER)) {
            deliver(delivery, 50, 10);
            eventually(() -> batches.size() == 2);
        }

        assertThat(batches).hasSize(50);
    }

    @Test
    void theThrottleAllowsABurstAndThenItsRate() {
        long second = Duration.ofSeconds(1).toNanos();
        var throttle = new BatchThrottle(new AuditSettings.Throttle(2, 2), 0);

        assertThat(
                        Stream.of(0L, 0L, 0L, second / 2, 9 * second, 9 * second, 9 * second)
                                .map(throttle::reserve))
                .containsExactly(0L, 0L, second / 2, second / 2, 0L, 0L, second / 2);
    }

    private static AuditSettings.Mode.Batch batch(int buffer, int most, Duration wait) {
        return new AuditSettings.Mode.Batch(buffer, most, wait, Optional.empty());
    }

    private Delivery start(AuditSettings.Mode.Batch mode, long batchBytes, Duration flushLimit) {
        AuditSink sink =
                new AuditSink() {
                    @Override
                    public void write(List<byte[]> events) throws InterruptedException {
                        batches.add(events.size());
                        receiver.await();
                    }

                    @Override
                    public String plugin() {
                        return "log";
                    }
                };
        return BatchDelivery.start(
                sink,
                new BatchBuffer(mode, batchBytes, memory, () -> 0),
                new AuditMetrics(scraped),
                flushLimit);
    }

    private static void deliver(Delivery delivery, int events, int bytes) {
        for (int i = 0; i < events; i++) {
            assertThat(delivery.deliver(new byte[bytes])).isTrue();
        }
    }
}
