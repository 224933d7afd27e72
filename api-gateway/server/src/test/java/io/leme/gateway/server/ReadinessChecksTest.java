package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.probe.HealthCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReadinessChecksTest {
    @Test
    void theGracePeriodExcusesOnlyTheCachesAndOnlyForLiveness() {
        var nanos = new AtomicLong();
        var checks = new ReadinessChecks(Duration.ofDays(1), nanos::get);

        assertThat(failing(checks.belowLiveness())).containsExactly("etcd");
        assertThat(failing(checks.readiness())).contains("informer-sync");

        nanos.addAndGet(Duration.ofDays(1).toNanos());
        assertThat(failing(checks.belowLiveness())).containsExactly("etcd", "informer-sync");
    }

    private static List<String> failing(List<HealthCheck> checks) {
        return checks.stream()
                .filter(check -> check.fault().get().isPresent())
                .map(HealthCheck::name)
                .toList();
    }
}
