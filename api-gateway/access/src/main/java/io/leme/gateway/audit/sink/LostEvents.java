package io.leme.gateway.audit.sink;

import io.leme.gateway.telemetry.AuditMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the events that one plugin loses. The log has a line for the first loss, and then at most
/// one in ten seconds, because a full disk or a dead webhook loses every event. Thread-safe.
public final class LostEvents {
    private static final Logger LOG = LoggerFactory.getLogger(LostEvents.class);
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final String plugin;
    private final AuditMetrics metrics;
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong nextLogNanos;

    public LostEvents(String plugin, AuditMetrics metrics) {
        this.plugin = plugin;
        this.metrics = metrics;
        this.nextLogNanos = new AtomicLong(metrics.nanoTime());
        metrics.countErrors(plugin, 0);
    }

    public void add(int events, String why) {
        metrics.countErrors(plugin, events);
        long lost = total.addAndGet(events);
        long now = metrics.nanoTime();
        long next = nextLogNanos.get();
        if (now - next >= 0 && nextLogNanos.compareAndSet(next, now + LOG_INTERVAL_NANOS)) {
            LOG.error(
                    "Error in audit plugin '{}', which has lost {} events so far: {}",
                    plugin,
                    lost,
                    why);
        }
    }

    /// Writes events, and counts them if that fails. An interrupt fails the write, and stays set.
    ///
    /// @return whether they are stored
    boolean attempt(AuditSink sink, List<byte[]> events) {
        try {
            sink.write(events);
            return true;
        } catch (IOException | RuntimeException failure) {
            add(
                    events.size(),
                    Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            add(events.size(), "the write timed out");
        }
        return false;
    }
}
