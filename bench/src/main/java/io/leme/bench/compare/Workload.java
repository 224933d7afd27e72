package io.leme.bench.compare;

import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;

/// Load of one scenario on a running cluster. Runs one at a time.
interface Workload extends AutoCloseable {
    /// Writes the data that the scenario reads. Not measured.
    default void prepare() throws IOException, InterruptedException {}

    /// Runs a warm-up and a measurement, and starts and stops the meter with the measurement.
    RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException;

    @Override
    default void close() {}
}
