package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.probe.HealthCheck;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadinessChecksTest {
    @Test
    void theGracePeriodExcusesOnlyTheCachesAndOnlyForLiveness() {
        var patient = new ReadinessChecks(Duration.ofDays(1));

        assertThat(failing(patient.liveness())).containsExactly("etcd");
        assertThat(failing(patient.readiness())).contains("informer-sync");
        assertThat(failing(new ReadinessChecks(Duration.ZERO).liveness()))
                .containsExactly("etcd", "informer-sync");
    }

    private static List<String> failing(List<HealthCheck> checks) {
        return checks.stream()
                .filter(check -> check.fault().get().isPresent())
                .map(HealthCheck::name)
                .toList();
    }
}
