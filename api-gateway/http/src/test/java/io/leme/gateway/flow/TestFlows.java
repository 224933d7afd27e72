package io.leme.gateway.flow;

import io.leme.gateway.telemetry.RequestMetrics;
import java.time.Duration;

/// Flow control for tests of other things.
public final class TestFlows {
    private TestFlows() {}

    /// The standard configuration, in which no request waits.
    public static FlowControl withSeats(int seats) {
        return new FlowControl(seats, Duration.ZERO, 0, new RequestMetrics(() -> 0).flows());
    }
}
