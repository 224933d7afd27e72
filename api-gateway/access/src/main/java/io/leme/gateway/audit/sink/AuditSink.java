package io.leme.gateway.audit.sink;

import java.io.IOException;
import java.util.List;

/// Stores encoded events. Thread-safe.
public interface AuditSink extends AutoCloseable {
    /// Returns when the events are stored.
    ///
    /// @throws IOException if some of them may not be
    void write(List<byte[]> events) throws IOException, InterruptedException;

    /// The value of the label `plugin` in metrics.
    String plugin();

    /// How many batches may be written at the same time. With one, they keep their order.
    default int maxConcurrentBatches() {
        return 1;
    }

    /// The gateway is stopping: writes that wait for a retry make their last attempt now.
    default void stopRetrying() {}

    @Override
    default void close() {}
}
