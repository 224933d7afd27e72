package io.leme.bench.cost;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;

/// Measures the processor time of one operation of a JMH benchmark whose work is spread over
/// threads. It leaves out the compilers and the client, and needs Linux.
public final class ProcessorProfiler implements InternalProfiler {
    public static final String MICROS = "processor";

    /// The name prefix of the client's threads.
    public static final String CLIENT_THREAD = "bench-client";

    private static final Pattern COUNTED =
            Pattern.compile("(?!C[12] Compiler|" + CLIENT_THREAD + ").*");

    private ThreadTimes before = new ThreadTimes(Map.of());

    @Override
    public String getDescription() {
        return "processor time without the compilers and the client";
    }

    @Override
    public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
        before = now();
    }

    @Override
    public Collection<ScalarResult> afterIteration(
            BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
        double micros = now().since(before).nanos(COUNTED).sum() / 1e3;
        return List.of(
                new ScalarResult(
                        MICROS,
                        micros / result.getMetadata().getAllOps(),
                        "us/op",
                        AggregationPolicy.AVG));
    }

    private static ThreadTimes now() {
        return ThreadTimes.read(List.of(ProcessHandle.current().pid()));
    }
}
