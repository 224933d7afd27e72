package io.leme.bench.stages;

import static java.util.stream.Collectors.toMap;

import io.leme.bench.cost.ProcessorProfiler;
import io.leme.bench.cost.ProcessorProfiler.Part;
import io.leme.bench.stages.StageResults.StageCost;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/// Measures stages with JMH, each in a new JVM.
///
/// @param data the directory for the files of the benchmarks
/// @param logs the directory for JMH's own output
public record StageRunner(Duration warmUp, Duration duration, Path data, Path logs) {
    private static final int WARM_UP_ITERATIONS = 3;
    private static final int ITERATIONS = 10;
    private static final double CONFIDENCE = 0.999;

    /// Multiplies the warm-up for `leme up`, because its JIT compilers work for minutes.
    private static final int MACHINES_WARM_UP = 25;

    /// Multiplies the measuring time for `leme up`, because RocksDB flushes in bursts.
    private static final int MACHINES_DURATION = 6;

    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah)GC");

    /// JMH interrupts an iteration that is this late. The first one includes the setup.
    private static final Duration GRACE = Duration.ofMinutes(5);

    /// @return the cost of this stage, and of those that share its run
    public Map<PathStage, StageCost> measure(PathStage stage)
            throws IOException, InterruptedException {
        Path log = logs.resolve(stage + ".log");
        Duration ownWarmUp = warmUp.multipliedBy(stage.isPartOfKeyPut() ? MACHINES_WARM_UP : 1);
        Duration ownDuration =
                duration.multipliedBy(stage.isPartOfKeyPut() ? MACHINES_DURATION : 1);
        ChainedOptionsBuilder options =
                stage.options()
                        .mode(Mode.AverageTime)
                        .timeUnit(TimeUnit.MICROSECONDS)
                        .warmupIterations(warmUp.isZero() ? 0 : WARM_UP_ITERATIONS)
                        .warmupTime(time(ownWarmUp.dividedBy(WARM_UP_ITERATIONS)))
                        .measurementIterations(ITERATIONS)
                        .measurementTime(time(ownDuration.dividedBy(ITERATIONS)))
                        .timeout(time(GRACE.plus(ownWarmUp).plus(ownDuration)))
                        .jvmArgsPrepend(heapOptions(stage))
                        .jvmArgsAppend("-Djava.io.tmpdir=" + data)
                        .addProfiler(
                                stage.isPartOfKeyPut() ? ProcessorProfiler.class : GCProfiler.class)
                        .shouldFailOnError(true)
                        .output(log.toString());
        try {
            RunResult run = new Runner(options.build()).runSingle();
            return stage.isPartOfKeyPut()
                    ? Stream.of(Part.values())
                            .collect(
                                    toMap(
                                            PathStage::of,
                                            part -> cost(processorTime(run, part), null)))
                    : Map.of(
                            stage,
                            cost(run.getPrimaryResult().getStatistics(), allocatedBytes(run)));
        } catch (RunnerException | IllegalStateException failure) {
            if (isInterruption(failure)) {
                throw new InterruptedException("the stage " + stage + " was interrupted");
            }
            throw new IOException(
                    "the stage %s failed (see %s): %s".formatted(stage, log, failure.getMessage()),
                    failure);
        }
    }

    private static StageCost cost(Statistics time, @Nullable Double allocatedBytes) {
        return new StageCost(time.getMean(), time.getMeanErrorAt(CONFIDENCE), allocatedBytes);
    }

    /// JMH passes an interruption on as a cause or as suppressed, depending on where it waited.
    private static boolean isInterruption(@Nullable Throwable failure) {
        return failure != null
                && (failure instanceof InterruptedException
                        || isInterruption(failure.getCause())
                        || Stream.of(failure.getSuppressed())
                                .anyMatch(StageRunner::isInterruption));
    }

    /// Selects the collector of the stage's server. The new JVM also gets the options of this one,
    /// and would refuse a second collector.
    private static String[] heapOptions(PathStage stage) {
        List<String> options = new ArrayList<>(List.of("-Xmx1280m", "-Xmn96m"));
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .noneMatch(COLLECTOR.asMatchPredicate())) {
            options.add(stage.isInGateway() ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC");
        }
        return options.toArray(String[]::new);
    }

    /// Leaves out the last iteration, because the teardown has ended the machines.
    private static Statistics processorTime(RunResult run, Part part) {
        return new ListStatistics(
                run.getAggregatedResult().getIterationResults().stream()
                        .limit(ITERATIONS - 1)
                        .map(each -> each.getSecondaryResults().get(part.name()))
                        .mapToDouble(each -> Objects.requireNonNull(each).getScore())
                        .toArray());
    }

    /// Prefers the benchmark's own counters, which leave out its setup. The profiler counts the
    /// teardown in the last iteration, so its median is taken.
    private static double allocatedBytes(RunResult run) {
        return run.getSecondaryResults().containsKey("allocatedBytes")
                ? secondary(run, "allocatedBytes").getScore()
                        / secondary(run, "countedOperations").getScore()
                : secondary(run, "gc.alloc.rate.norm").getStatistics().getPercentile(50);
    }

    private static Result<?> secondary(RunResult run, String label) {
        return Objects.requireNonNull(run.getSecondaryResults().get(label), label);
    }

    private static TimeValue time(Duration length) {
        return TimeValue.milliseconds(length.toMillis());
    }
}
