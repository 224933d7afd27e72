package io.leme.gateway.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// What is audited, and where the events go. Nothing is recorded without a backend.
///
/// @param policy a file of the kind `Policy` of `audit.k8s.io/v1`; empty for the standard one
public record AuditSettings(Optional<Path> policy, Optional<Log> log, Optional<Webhook> webhook) {
    public static final AuditSettings NONE =
            new AuditSettings(Optional.empty(), Optional.empty(), Optional.empty());

    /// The log backend.
    ///
    /// @param file empty for the standard output
    /// @param legacy whether events are lines of text instead of JSON
    public record Log(
            Optional<Path> file,
            boolean legacy,
            Rotation rotation,
            Mode mode,
            Truncation truncation) {}

    /// The webhook backend.
    ///
    /// @param initialBackoff the pause before the first retry
    public record Webhook(
            Path kubeconfig, Duration initialBackoff, Mode mode, Truncation truncation) {}

    /// When the log begins a new file, and which old ones it keeps. Zero sets no limit.
    public record Rotation(long maxBytes, int maxBackups, Duration maxAge, boolean compress) {}

    /// What a request has to do with the delivery of its events.
    public sealed interface Mode {
        /// The request waits for each event.
        ///
        /// @param strict whether it is refused if its `RequestReceived` event is not stored
        record Blocking(boolean strict) implements Mode {}

        /// Events wait in a buffer, and are dropped if that is full.
        ///
        /// @param maxWait of an event for its batch to fill
        record Batch(int bufferEvents, int maxEvents, Duration maxWait, Optional<Throttle> throttle)
                implements Mode {}
    }

    /// Limits the rate of batches.
    public record Throttle(double batchesPerSecond, int burst) {}

    /// Limits the sizes of events and batches.
    public record Truncation(long maxEventBytes, long maxBatchBytes) {
        public static final Truncation NONE = new Truncation(Long.MAX_VALUE, Long.MAX_VALUE);
    }
}
