package io.leme.bench.compare;

import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;
import java.util.List;

/// The load of one scenario on a running cluster that has the data which it reads.
interface Workload {

    /// Runs the warm-up and the measurement of a trial, with its meter, and reports the figures.
    void run(Trial trial) throws IOException, InterruptedException;

    default Trial on(ClusterUnderTest tested, Pace pace, Phases phases, List<ServerGroup> others)
            throws IOException, InterruptedException {
        var trial = new Trial(tested, pace, phases, others);
        run(trial);
        return trial;
    }
}
