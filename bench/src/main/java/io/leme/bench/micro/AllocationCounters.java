package io.leme.bench.micro;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/// Counts what all threads allocate during the invocations of a benchmark. JMH's profiler also
/// counts the setup between them. JMH reports each public method with a result as a counter.
@State(Scope.Thread)
@AuxCounters(AuxCounters.Type.EVENTS)
public class AllocationCounters {
    private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private long bytes;
    private long operations;

    @Setup(Level.Iteration)
    public void reset() {
        bytes = 0;
        operations = 0;
    }

    void start() {
        bytes -= threads.getTotalThreadAllocatedBytes();
    }

    void stop(int completed) {
        bytes += threads.getTotalThreadAllocatedBytes();
        operations += completed;
    }

    public long allocatedBytes() {
        return bytes;
    }

    public long countedOperations() {
        return operations;
    }
}
