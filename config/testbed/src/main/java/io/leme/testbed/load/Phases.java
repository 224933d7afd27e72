package io.leme.testbed.load;

import java.time.Duration;

/// Durations of the warm-up, which is not measured, and of the measurement after it.
public record Phases(Duration warmUp, Duration measure) {
    /// Longer than any run.
    public static final Phases ENDLESS = of(Duration.ofDays(365));

    public Phases {
        if (warmUp.isNegative() || measure.isNegative() || measure.isZero()) {
            throw new IllegalArgumentException(
                    "the measurement must be longer than 0, and the warm-up not negative");
        }
    }

    /// A measurement without a warm-up.
    public static Phases of(Duration measure) {
        return new Phases(Duration.ZERO, measure);
    }

    public Phases withWarmUpDividedBy(int divisor) {
        return new Phases(warmUp.dividedBy(divisor), measure);
    }
}
