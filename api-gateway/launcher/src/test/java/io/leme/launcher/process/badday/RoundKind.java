package io.leme.launcher.process.badday;

import java.util.List;

/// The timers of the controllers that a round waits for.
enum RoundKind {
    /// Batches and polls of a second.
    SHORT(3),

    /// A toleration of 10 seconds and a Job's first backoff, or a period of the pod collector.
    MEDIUM(28),

    /// The grace period of a silent node or the quarantine of a deleted one, and what follows.
    LONG(95),

    /// Webhooks recover, and the controllers repeat what was refused.
    RECOVERY(35);

    static final List<RoundKind> DAY =
            List.of(
                    SHORT, SHORT, SHORT, SHORT, SHORT, SHORT, SHORT, MEDIUM, SHORT, LONG, SHORT,
                    SHORT, MEDIUM, SHORT, RECOVERY, SHORT, SHORT, MEDIUM, SHORT, SHORT, LONG,
                    SHORT);

    final int seconds;

    RoundKind(int seconds) {
        this.seconds = seconds;
    }
}
