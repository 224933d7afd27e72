package io.leme.gateway.telemetry;

import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestPool;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.LongSupplier;

/// The metrics `leme_memory_*` of the gateway's budget.
public record MemoryMetrics(MemoryBudget budget, LongSupplier historyBytes) {
    private static final String PREFIX = "leme_memory_";

    void bindTo(MeterRegistry registry) {
        RequestPool requests = budget.requests();
        part(registry, "resident", budget::residentBytes, budget::residentLimitBytes);
        part(registry, "history", historyBytes, budget::historyLimitBytes);
        part(registry, "requests", requests::usedBytes, budget::requestLimitBytes);
        Gauge.builder(PREFIX + "waiting_requests", requests::waiting).register(registry);
        FunctionCounter.builder(PREFIX + "refused_requests", requests, RequestPool::refusals)
                .register(registry);
        FunctionCounter.builder(PREFIX + "stalled_clients", requests, RequestPool::disconnects)
                .register(registry);
    }

    private static void part(
            MeterRegistry registry, String name, LongSupplier used, LongSupplier limit) {
        Gauge.builder(PREFIX + "used_bytes", used::getAsLong).tag("part", name).register(registry);
        Gauge.builder(PREFIX + "limit_bytes", limit::getAsLong)
                .tag("part", name)
                .register(registry);
    }
}
