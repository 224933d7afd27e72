package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyRenewalTest {
    @ParameterizedTest
    @CsvSource({"PT59M,1", "PT1H,2", "-PT1M,1", "-P730D,2"})
    void runsAgainWhenTheClockHasMovedInEitherDirection(Duration step, int runs)
            throws IOException {
        var now = new AtomicReference<>(Instant.EPOCH);
        var count = new AtomicInteger();
        var renewal = new KeyRenewal(now::get, count::incrementAndGet);

        renewal.run();
        now.set(Instant.EPOCH.plus(step));
        renewal.run();

        assertThat(count).hasValue(runs);
    }
}
