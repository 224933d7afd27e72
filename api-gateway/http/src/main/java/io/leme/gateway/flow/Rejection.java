package io.leme.gateway.flow;

import java.util.Locale;

/// Why a request got no seat.
enum Rejection {
    /// All seats are taken, and the level has no queues.
    CONCURRENCY_LIMIT,
    QUEUE_FULL,
    TIME_OUT,
    /// The deadline of the request passed while it waited.
    CANCELLED;

    /// The value of the label `reason` in kube-apiserver's metrics.
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
