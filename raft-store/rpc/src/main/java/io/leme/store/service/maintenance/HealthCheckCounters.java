package io.leme.store.service.maintenance;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts the results of each health check since the start of this member. Threads: any.
public final class HealthCheckCounters {
    private final Map<Check, CheckResults> results = new ConcurrentHashMap<>();

    /// @param probe `livez` or `readyz`
    /// @param name as in the path that runs the check alone
    public record Check(String probe, String name) {}

    /// The results of one check.
    public static final class CheckResults {
        private final LongAdder successes = new LongAdder();
        private final LongAdder failures = new LongAdder();
        private volatile boolean healthy;

        public long successes() {
            return successes.sum();
        }

        public long failures() {
            return failures.sum();
        }

        /// Whether the last run succeeded.
        public boolean isHealthy() {
            return healthy;
        }
    }

    /// The number of checks is small, and so is this map.
    public void count(Check check, boolean healthy) {
        CheckResults result = results.computeIfAbsent(check, fresh -> new CheckResults());
        (healthy ? result.successes : result.failures).increment();
        result.healthy = healthy;
    }

    /// The checks that have run at least once.
    public Map<Check, CheckResults> results() {
        return Map.copyOf(results);
    }
}
