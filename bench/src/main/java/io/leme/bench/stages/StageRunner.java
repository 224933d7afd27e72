package io.leme.bench.stages;

import io.leme.bench.cost.ProcessorProfiler;
import io.leme.bench.stages.StageResults.StageCost;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

    /// Multiplies the warm-up of stages with sockets, because they have more code to compile.
    private static final int LONG_WARM_UP = 8;

    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah)GC");

    /// JMH interrupts an iteration that is this late.
    private static final Duration GRACE = Duration.ofMinutes(1);

    public StageCost measure(PathStage stage) throws IOException, InterruptedException {
        Path log = logs.resolve(stage + ".log");
        Duration ownWarmUp = warmUp.multipliedBy(stage.isPartOfKeyPut() ? LONG_WARM_UP : 1);
        ChainedOptionsBuilder options =
                stage.options()
                        .mode(Mode.AverageTime)
                        .timeUnit(TimeUnit.MICROSECONDS)
                        .warmupIterations(warmUp.isZero() ? 0 : WARM_UP_ITERATIONS)
                        .warmupTime(time(ownWarmUp.dividedBy(WARM_UP_ITERATIONS)))
                        .measurementIterations(ITERATIONS)
                        .measurementTime(time(duration.dividedBy(ITERATIONS)))
                        .timeout(time(GRACE.plus(ownWarmUp).plus(duration)))
                        .jvmArgsPrepend(heapOptions(stage))
                        .jvmArgsAppend("-Djava.io.tmpdir=" + data)
                        .addProfiler(GCProfiler.class)
                        .shouldFailOnError(true)
                        .output(log.toString());
        if (stage.isPartOfKeyPut()) {
            options.addProfiler(ProcessorProfiler.class);
        }
        try {
            RunResult run = new Runner(options.build()).runSingle();
            Statistics time =
                    stage.isPartOfKeyPut()
                            ? processorTime(run)
                            : run.getPrimaryResult().getStatistics();
            return new StageCost(
                    time.getMean(), time.getMeanErrorAt(CONFIDENCE), allocatedBytes(run));
        } catch (RunnerException | IllegalStateException failure) {
            if (isInterruption(failure)) {
                throw new InterruptedException("the stage " + stage + " was interrupted");
            }
            throw new IOException(
                    "the stage %s failed (see %s): %s".formatted(stage, log, failure.getMessage()),
                    failure);
        }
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

    /// Leaves out the last iteration, because the teardown has ended its threads.
    private static Statistics processorTime(RunResult run) {
        return new ListStatistics(
                run.getAggregatedResult().getIterationResults().stream()
                        .limit(ITERATIONS - 1)
                        .map(each -> each.getSecondaryResults().get(ProcessorProfiler.MICROS))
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
