package io.leme.machinery.clock;

import java.time.Duration;

/// The remaining time for which a thread may block.
///
/// It counts real time, because the JDK's locks, queues and sockets do: no other clock could end
/// their waits. Whatever is decided without blocking takes a clock as a parameter instead.
public final class WaitLimit {
    private final long endNanos;

    /// @param limit counts from now
    public WaitLimit(Duration limit) {
        this.endNanos = System.nanoTime() + limit.toNanos();
    }

    /// Negative after the end.
    public long leftNanos() {
        return endNanos - System.nanoTime();
    }

    /// Negative after the end.
    public Duration left() {
        return Duration.ofNanos(leftNanos());
    }

    public boolean isOver() {
        return leftNanos() <= 0;
    }
}
