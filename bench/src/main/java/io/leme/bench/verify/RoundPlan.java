package io.leme.bench.verify;

import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;

/// The conditions of one round.
///
/// @param duration of the faults
/// @param rate the most requests in a second for keys, and also for objects
/// @param bound within which service is due, and each step has to end
/// @param directory empty, for the data of servers; its files `*.log` are kept after a violation
/// @param random the source of all draws, for the thread that runs the round
public record RoundPlan(
        long seed,
        Duration duration,
        int rate,
        Duration bound,
        Path directory,
        SplittableRandom random) {
    public RoundPlan(long seed, Duration duration, int rate, Duration bound, Path directory) {
        this(seed, duration, rate, bound, directory, new SplittableRandom(seed));
    }

    /// A generator for faults. It is not one of the clients', whose number depends on the rate.
    public SplittableRandom newRandom() {
        return random.split();
    }
}
