package io.leme.bench.compare;

import io.leme.bench.cluster.ClusterLeader;
import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.load.BackgroundLoad;
import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Loads;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import java.time.Duration;

/// Workload of puts at a fixed rate while [LeaderChanges] change the leader.
///
/// The load is an open loop: in a closed loop, requests that a lost leader never answers would keep
/// new ones from being sent to the next leader.
record LeaderChangeWorkload(
        LocalCluster cluster, Connections connections, KeyGenerator keys, LeaderChanges changes)
        implements Workload {
    private static final int WARM_UP_IN_FLIGHT = 64;

    /// Causes the changes of the leader.
    interface LeaderChanges {
        /// Changes the leader, stops the puts and returns the result.
        ///
        /// @param steady how long to put without any change, before the first one and after each
        RunResult run(
                LocalCluster cluster,
                ClusterLeader leadership,
                BackgroundLoad puts,
                Duration steady)
                throws InterruptedException;
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        if (!(pace instanceof Pace.OpenLoop open)) {
            throw new IllegalArgumentException(
                    "changes of the leader need an open loop, not " + pace);
        }
        Load load = Loads.put(connections, keys);
        warmUp(load, phases.warmUp());
        try (ClusterLeader leadership = ClusterLeader.of(cluster);
                BackgroundLoad puts = BackgroundLoad.start(connections, load, open)) {
            meter.start();
            RunResult result = changes.run(cluster, leadership, puts, phases.measure());
            meter.stop();
            return result;
        }
    }

    private static void warmUp(Load load, Duration length) throws InterruptedException {
        if (length.isPositive()) {
            Phases phases = new Phases(Duration.ZERO, length);
            var _ = new LoadDriver(load, new Pace.ClosedLoop(WARM_UP_IN_FLIGHT), phases).run();
        }
    }
}
