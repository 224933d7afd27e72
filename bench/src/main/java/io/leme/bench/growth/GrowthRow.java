package io.leme.bench.growth;

import java.io.IOException;

/// An operation, and the size that its time may depend on.
///
/// @param <C> the client of the server
/// @param size N
/// @param unit what the size counts
public record GrowthRow<C>(String name, Scaling scaling, int size, String unit, SetUp<C> setUp) {
    static final int FACTOR = 10;

    /// What the size counts.
    public enum Scaling {
        BYSTANDERS(1.5),
        WORK(12);

        /// The most that 10 N may take, as a multiple of the time at N.
        final double bound;

        Scaling(double bound) {
            this.bound = bound;
        }
    }

    /// Brings a new server to a size.
    public interface SetUp<C> {
        TimedOperation at(C client, int size) throws IOException, InterruptedException;
    }

    static <C> GrowthRow<C> bystanders(String name, int size, String unit, SetUp<C> setUp) {
        return new GrowthRow<>(name, Scaling.BYSTANDERS, size, unit, setUp);
    }

    public GrowthRow<C> scaledTo(int percent) {
        return new GrowthRow<>(name, scaling, Math.ceilDiv(size * percent, 100), unit, setUp);
    }
}
