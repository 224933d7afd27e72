package io.leme.testbed.load;

import java.time.Duration;

/// Durations of the warm-up, which is not measured, and of the measurement after it.
public record Phases(Duration warmUp, Duration measure) {
    public Phases {
        if (warmUp.isNegative() || measure.isNegative() || measure.isZero()) {
            throw new IllegalArgumentException(
                    "the measurement must be longer than 0, and the warm-up not negative");
        }
    }
}
