package io.leme.bench.verify.matrix;

import io.leme.testbed.cluster.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The settings that all cells share.
///
/// @param javaOptions of the gateway
/// @param hold the least time for which a fault lasts
/// @param bound for each step of the set-up, and for the members to become whole
/// @param directory below which servers keep their data
/// @param output for the logs of cells that miss
public record MatrixPlan(
        ServerProgram store,
        List<String> javaOptions,
        Duration hold,
        Duration bound,
        Path directory,
        Path output) {
    public MatrixPlan {
        javaOptions = List.copyOf(javaOptions);
    }
}
