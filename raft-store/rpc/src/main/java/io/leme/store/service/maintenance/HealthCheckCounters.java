package io.leme.store.service.maintenance;

import io.leme.store.telemetry.Labels;
import io.leme.store.telemetry.Metrics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the results of each health check since the start of this member. Threads: any.
public final class HealthCheckCounters {
    private final Map<Labels, Integer> lastResults = new ConcurrentHashMap<>();
    private final Map<Labels, Long> totals = new ConcurrentHashMap<>();
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /// The number of checks is small, and so is that of the series.
    ///
    /// @param probe `livez` or `readyz`
    /// @param name as in the path that runs the check alone
    public void count(String probe, String name, boolean healthy) {
        Labels check = Labels.of("type", probe).and("name", name);
        totals.merge(check.and("status", "success"), healthy ? 1L : 0L, Long::sum);
        totals.merge(check.and("status", "error"), healthy ? 0L : 1L, Long::sum);
        lastResults.put(check, healthy ? 1 : 0);
    }

    /// Counts a response to `/health`.
    public void countResponse(boolean healthy) {
        (healthy ? successes : failures).increment();
    }

    public void register(Metrics metrics) {
        metrics.plainCounter(
                "etcd_server_health_success", "Successful health checks.", successes::sum);
        metrics.plainCounter("etcd_server_health_failures", "Failed health checks.", failures::sum);
        metrics.gauges(
                "etcd_server_healthcheck",
                "Last result of each health check. 1 is healthy.",
                series -> series.putAll(lastResults));
        metrics.counters(
                "etcd_server_healthchecks_total",
                "Health checks, by result.",
                series -> series.putAll(totals));
    }
}
