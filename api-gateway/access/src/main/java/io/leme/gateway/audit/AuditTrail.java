package io.leme.gateway.audit;

import io.leme.common.lifecycle.Waiting;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/// The policy and the backends of a gateway. Thread-safe.
public final class AuditTrail implements AutoCloseable {
    /// Records nothing.
    public static final AuditTrail NONE = new AuditTrail(Optional.empty());

    private static final Duration LAST_EVENTS_WAIT = Duration.ofSeconds(5);

    private final Optional<Parts> parts;
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();

    /// @param backends are closed with the trail
    /// @param maxListBytes of a list in an event; a longer one is left out
    public record Parts(
            AuditPolicy policy,
            List<AuditBackend> backends,
            long maxListBytes,
            AuditMetrics metrics,
            InstantSource clock) {
        /// @return false if the request must not go on
        boolean record(AuditEvent event) {
            metrics.countEvent();
            byte[] json = EventJson.line(event);
            boolean stored = true;
            for (AuditBackend backend : backends) {
                stored &= backend.process(event, json);
            }
            return stored;
        }
    }

    public AuditTrail(Parts parts) {
        this(Optional.of(parts));
    }

    private AuditTrail(Optional<Parts> parts) {
        this.parts = parts;
    }

    public boolean isEnabled() {
        return parts.isPresent();
    }

    /// Whether nothing is recorded of a request without a name, nor of one with any name.
    public boolean ignoresAllNames(User caller, AuditedRequest request) {
        return parts.map(each -> each.policy().ignoresAllNames(caller, request)).orElse(true);
    }

    /// Begins the audit of a request that has just arrived.
    ///
    /// @throws java.util.NoSuchElementException unless the trail [is enabled][#isEnabled]
    public RequestAudit open(AuditedRequest request) {
        return new RequestAudit(parts.orElseThrow(), request);
    }

    /// Completes a request without blocking the caller, which may be an event loop. Closing the
    /// trail waits for it.
    public void completeLater(RequestAudit audit) {
        try {
            background.execute(audit::complete);
        } catch (RejectedExecutionException closed) {
            Thread.startVirtualThread(audit::complete);
        }
    }

    /// Delivers the events that still wait, for a limited time.
    @Override
    public void close() {
        if (parts.isEmpty()) {
            return;
        }
        background.shutdown();
        Waiting.unlessInterrupted(() ->
                background.awaitTermination(LAST_EVENTS_WAIT.toMillis(), TimeUnit.MILLISECONDS));
        parts.get().backends().forEach(AuditBackend::close);
    }
}
