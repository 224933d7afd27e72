package io.leme.bench.micro;

import io.leme.store.command.Compact;
import io.leme.store.command.Envelope;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/// Measures the sweep after a compaction, with its pauses: one operation is one removed version.
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class SweepBenchmark extends Microbenchmark {
    private static final int VERSIONS_PER_KEY = 4;
    private static final int PUTS_IN_ENTRY = 250;
    private static final int VERSIONS = 200_000;

    @Param("256")
    private int valueBytes;

    private int versions;
    private Envelopes envelopes = new Envelopes(1, 1);
    private final StateMachineFixture state = new StateMachineFixture(closer);

    @Setup
    public void open(BenchmarkParams run) {
        versions = run.getOpsPerInvocation();
        envelopes = new Envelopes(versions / VERSIONS_PER_KEY, valueBytes);

        overwrite();
    }

    @Setup(Level.Invocation)
    public void overwrite() {
        for (int i = 0; i < versions / PUTS_IN_ENTRY; i++) {
            state.apply(envelopes.ofPuts(PUTS_IN_ENTRY));
        }
        var _ = state.applier.flush();
    }

    @Benchmark
    @OperationsPerInvocation(VERSIONS)
    public void sweep(AllocationCounters allocation) {
        allocation.start();
        // As Kubernetes does, it keeps as many revisions as it removes.
        state.apply(new Envelope(1, 0, List.of(new Compact(state.applier.revision() - versions))));
        state.applier.compactionCompleted().join();
        allocation.stop(versions);
    }
}
