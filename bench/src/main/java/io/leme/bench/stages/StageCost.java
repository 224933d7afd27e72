package io.leme.bench.stages;

/// The time and the allocation of one operation of a stage.
///
/// @param errorMicros half the width of the time's 99.9% confidence interval
public record StageCost(double micros, double errorMicros, double allocatedBytes) {
    public StageCost {
        if (!Double.isFinite(micros + errorMicros + allocatedBytes)
                || micros <= 0
                || errorMicros < 0
                || allocatedBytes < 0) {
            throw new IllegalArgumentException(
                    "a time or an allocation is missing or out of range");
        }
    }

    boolean overlaps(StageCost other) {
        return Math.abs(micros - other.micros) <= errorMicros + other.errorMicros;
    }
}
