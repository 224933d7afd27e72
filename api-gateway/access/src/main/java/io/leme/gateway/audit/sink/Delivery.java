package io.leme.gateway.audit.sink;

import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.machinery.memory.MemoryBudget;
import java.util.List;

/// Hands encoded events to a sink. Thread-safe.
public interface Delivery extends AutoCloseable {
    /// @return false if the request must not go on
    boolean deliver(byte[] event);

    /// Delivers what still waits, for a limited time, and closes the sink.
    @Override
    void close();

    /// @param maxBatchBytes a larger event is a batch by itself
    /// @param memory in which buffered events count as resident
    static Delivery open(
            AuditSink sink,
            AuditSettings.Mode mode,
            long maxBatchBytes,
            MemoryBudget memory,
            AuditMetrics metrics) {
        return switch (mode) {
            case AuditSettings.Mode.Blocking(boolean strict) ->
                    new BlockingDelivery(sink, strict, new LostEvents(sink.plugin(), metrics));
            case AuditSettings.Mode.Batch batch ->
                    BatchDelivery.start(
                            sink,
                            new BatchBuffer(batch, maxBatchBytes, memory, metrics::nanoTime),
                            metrics,
                            BatchDelivery.FLUSH_LIMIT);
        };
    }

    /// The modes `blocking` and `blocking-strict`: the request waits until its event is stored.
    ///
    /// @param strict whether a failure is reported to the request
    record BlockingDelivery(AuditSink sink, boolean strict, LostEvents lost) implements Delivery {
        @Override
        public boolean deliver(byte[] event) {
            return lost.attempt(sink, List.of(event)) || !strict;
        }

        @Override
        public void close() {
            sink.stopRetrying();
            sink.close();
        }
    }
}
