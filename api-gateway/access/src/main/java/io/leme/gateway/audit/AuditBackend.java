package io.leme.gateway.audit;

import io.leme.gateway.audit.sink.Delivery;
import io.leme.gateway.audit.sink.LostEvents;
import io.leme.gateway.telemetry.AuditMetrics;

/// Encodes events for one sink, and truncates those that are too large for it. Thread-safe.
public final class AuditBackend implements AutoCloseable {
    private final Format format;
    private final long maxEventBytes;
    private final Delivery delivery;
    private final LostEvents tooLarge;

    /// How a sink takes events.
    public enum Format {
        JSON_LINE,
        LEGACY_LINE,
        /// An element of the `items` of an `EventList`.
        LIST_ITEM
    }

    /// @param maxEventBytes of an event's JSON, whatever the format
    /// @param delivery is closed with the backend
    public AuditBackend(
            Format format, long maxEventBytes, Delivery delivery, AuditMetrics metrics) {
        this.format = format;
        this.maxEventBytes = maxEventBytes;
        this.delivery = delivery;
        this.tooLarge = new LostEvents("truncate", metrics);
    }

    /// @param json the event's line, which all backends share
    /// @return false if the request must not go on
    boolean process(AuditEvent event, byte[] json) {
        if (json.length <= maxEventBytes) {
            return deliver(event, json);
        }
        AuditEvent truncated = event.truncated();
        byte[] shorter = EventJson.line(truncated);
        if (shorter.length <= maxEventBytes) {
            return deliver(truncated, shorter);
        }
        // As in Kubernetes, this refuses no request, even in the strict mode.
        tooLarge.add(1, "event is too large even after truncating");
        return true;
    }

    private boolean deliver(AuditEvent event, byte[] json) {
        return delivery.deliver(
                switch (format) {
                    case JSON_LINE -> json;
                    case LEGACY_LINE -> EventText.line(event);
                    case LIST_ITEM -> EventJson.item(json);
                });
    }

    @Override
    public void close() {
        delivery.close();
    }
}
