package io.leme.bench.verify.matrix;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ServerProgram;
import java.time.Duration;

/// The settings that all cells share.
///
/// @param line has the JVM options of the gateway, and the directories for data and logs
/// @param hold the least time for which a fault lasts
/// @param bound for each step of the set-up, and for the members to become whole
public record MatrixPlan(CommandLine line, ServerProgram store, Duration hold, Duration bound)
        implements BenchCommand {}
