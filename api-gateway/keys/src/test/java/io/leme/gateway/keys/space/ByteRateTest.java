package io.leme.gateway.keys.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ByteRateTest {
    @Test
    void theBucketFillsInTenMinutesAndNoFurther() {
        var now = new AtomicLong();
        var rate = new ByteRate(now::get);
        assertThat(rate.has(1000, 1000)).isTrue();
        rate.take(1000);
        assertThat(rate.has(1, 1000)).isFalse();

        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(rate.has(101, 1000)).isFalse();
        assertThat(rate.has(100, 1000)).isTrue();

        now.addAndGet(Duration.ofDays(1).toNanos());
        assertThat(rate.has(1001, 1000)).isFalse();
    }
}
