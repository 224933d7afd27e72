package io.leme.bench.micro;

import io.leme.store.command.Compact;
import io.leme.store.command.Envelope;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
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
    private @Nullable StateMachineFixture state;

    @Setup
    public void open(BenchmarkParams run) throws IOException {
        versions = run.getOpsPerInvocation();
        envelopes = new Envelopes(versions / VERSIONS_PER_KEY, valueBytes);
        state = new StateMachineFixture();
        overwrite();
    }

    @Setup(Level.Invocation)
    public void overwrite() {
        StateMachineFixture open = Objects.requireNonNull(state);
        for (int i = 0; i < versions / PUTS_IN_ENTRY; i++) {
            open.apply(envelopes.ofPuts(PUTS_IN_ENTRY));
        }
        var _ = open.applier().flush();
    }

    @Benchmark
    @OperationsPerInvocation(VERSIONS)
    public void sweep(AllocationCounters allocation) {
        allocation.start();
        StateMachineFixture open = Objects.requireNonNull(state);
        // As Kubernetes does, it keeps as many revisions as it removes.
        open.apply(new Envelope(1, 0, List.of(new Compact(open.applier().revision() - versions))));
        open.applier().compactionCompleted().join();
        allocation.stop(versions);
    }

    @TearDown
    public void close() throws IOException {
        Objects.requireNonNull(state).close();
    }
}
