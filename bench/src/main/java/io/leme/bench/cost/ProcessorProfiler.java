package io.leme.bench.cost;

import io.leme.testbed.cluster.ProcessGroup;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;

/// Divides the processor time of the machines that a JMH benchmark has started among their threads,
/// for one operation. Needs Linux.
public final class ProcessorProfiler implements InternalProfiler {
    /// The gateway's event loops, and the carriers of its virtual threads.
    private static final String OF_PORT = "http-|ForkJoinPool-";

    private static final String OF_JVM = "C[12] Compiler|GC Thread|G1 |VM ";
    private static final Pattern PORT = Pattern.compile("(" + OF_PORT + ").*");
    private static final Pattern MEMBER = Pattern.compile("(?!" + OF_PORT + "|" + OF_JVM + ").*");

    private static final ProcessGroup MACHINES =
            () -> ProcessHandle.current().descendants().map(ProcessHandle::pid).toList();

    private ThreadTimes threadsBefore = new ThreadTimes(Map.of());
    private long nanosBefore;

    /// The parts add up to the time of the processes. Their names label JMH's results.
    public enum Part {
        PORT,
        MEMBERS,
        /// Includes the time of threads that end during an iteration, which are mostly compilers.
        JVM
    }

    @Override
    public String getDescription() {
        return "processor time of the machines, by their threads";
    }

    @Override
    public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
        threadsBefore = threads();
        nanosBefore = processNanos();
    }

    @Override
    public Collection<ScalarResult> afterIteration(
            BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
        long operations = result.getMetadata().getAllOps();
        return divide(threads().since(threadsBefore), processNanos() - nanosBefore)
                .entrySet()
                .stream()
                .map(part ->
                        new ScalarResult(
                                part.getKey().name(),
                                part.getValue() / 1e3 / operations,
                                "us/op",
                                AggregationPolicy.AVG))
                .toList();
    }

    static Map<Part, Long> divide(ThreadTimes spent, long processNanos) {
        long port = spent.nanos(PORT).sum();
        long members = spent.nanos(MEMBER).sum();
        return Map.of(
                Part.PORT, port, Part.MEMBERS, members, Part.JVM, processNanos - port - members);
    }

    private static ThreadTimes threads() {
        return ThreadTimes.read(MACHINES.processIds());
    }

    private static long processNanos() {
        return Math.round(MACHINES.cpuSeconds() * 1e9);
    }
}
