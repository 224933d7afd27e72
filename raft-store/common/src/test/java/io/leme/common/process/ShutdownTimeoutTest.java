package io.leme.common.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShutdownTimeoutTest {
    @Test
    void aStopThatHangsIsEnded() throws InterruptedException {
        var halted = new CountDownLatch(1);

        ShutdownTimeout.start(Duration.ofMillis(10), halted::countDown);

        assertThat(halted.await(2, TimeUnit.MINUTES)).isTrue();
    }
}
