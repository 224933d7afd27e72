package io.leme.gateway.telemetry;

import io.leme.machinery.audit.AuditLevel;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/// The metrics `apiserver_audit_*` of kube-apiserver. Thread-safe.
public final class AuditMetrics {
    private static final String PREFIX = "apiserver_audit_";

    private final LongSupplier nanoTime;
    private final MeterRegistry registry;
    private final Counter events;
    private final Counter rejected;
    private final Map<AuditLevel, Counter> levels = new EnumMap<>(AuditLevel.class);

    /// @param scraped with which these metrics are scraped
    public AuditMetrics(RequestMetrics scraped) {
        this.nanoTime = scraped.nanoClock();
        registry = scraped.registry();
        events = registry.counter(PREFIX + "event");
        rejected = registry.counter(PREFIX + "requests_rejected");
        for (AuditLevel level : AuditLevel.values()) {
            levels.put(level, registry.counter(PREFIX + "level", "level", level.text()));
        }
    }

    /// The time by which callers measure what they record.
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /// Counts an event that is passed to the backends.
    public void countEvent() {
        events.increment();
    }

    /// Counts a request by the level that the policy has chosen.
    public void countLevel(AuditLevel level) {
        Objects.requireNonNull(levels.get(level)).increment();
    }

    /// Counts a request that is refused because its event was not stored.
    public void countRejectedRequest() {
        rejected.increment();
    }

    /// Counts lost events. With none, it publishes the series, so that alerts see the first loss.
    ///
    /// @param plugin `log`, `webhook`, `buffered` or `truncate`
    public void countErrors(String plugin, int lostEvents) {
        registry.counter(PREFIX + "error", "plugin", plugin).increment(lostEvents);
    }
}
