package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Phases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// Number and length of the measurements of a comparison.
///
/// @param warmUp load before the first measurement of each cluster
/// @param warmUpsOf other warm-up times, by the name of the server program
/// @param ramp load before each measurement
/// @param measure length of each measurement
/// @param openRate arrivals per second of open loops; 0 for a percentage of the slowest store's
///   rate
/// @param network whether stores use TLS; production scenarios and REST puts always do
/// @param directory contains the data of all servers
public record ComparisonPlan(
        int rounds,
        Duration warmUp,
        Map<String, Duration> warmUpsOf,
        Duration ramp,
        Duration measure,
        double openRate,
        Network network,
        Path directory) {
    public ComparisonPlan {
        warmUpsOf = Map.copyOf(warmUpsOf);
        if (rounds < 1 || warmUp.isNegative() || ramp.isNegative() || openRate < 0) {
            throw new IllegalArgumentException(
                    "at least one round is required, and no negative times");
        }
        if (!measure.isPositive()) {
            throw new IllegalArgumentException("a measurement must be longer than 0");
        }
    }

    Phases phases() {
        return new Phases(ramp, measure);
    }

    Duration warmUpOf(ServerProgram program) {
        return warmUpsOf.getOrDefault(program.name(), warmUp);
    }
}
