package io.leme.bench.micro;

import io.leme.bench.compare.ClusterUnderTest;
import io.leme.bench.compare.UpCluster;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// Saturates three machines of `leme up` with small puts. The load is that of the scenario
/// `put:3:256` in `leme bench compare`. The machines are real processes, because three members in
/// one JVM need less than half as much processor time.
public class MachinePutBenchmark extends Microbenchmark {
    private static final int MACHINES = 3;
    private static final int IN_FLIGHT = 256;
    private static final int KEYS = 100_000;

    @Param({"256"})
    private int valueBytes = 256;

    private final Semaphore slots = new Semaphore(IN_FLIGHT);
    private @Nullable Load puts;
    private long sent;
    private volatile @Nullable Throwable failure;

    @Setup
    public void open() throws IOException, InterruptedException {
        var program = ServerProgram.gateway(List.of()).with(ClusterUnderTest.LARGE_QUOTA);
        var cluster = closer.add(UpCluster.start(program, MACHINES, directory(closer), false));
        var connections = closer.add(Connections.open(cluster.target(), MACHINES));
        puts = Loads.put(connections, new KeyGenerator("bench/", KEYS, valueBytes));
    }

    /// Waits for a free slot, and sends a put to the next machine.
    @Benchmark
    public void put() throws InterruptedException {
        slots.acquire();
        long number = sent++;
        Load.Done done =
                Load.Done.of(
                        slots::release,
                        cause -> {
                            failure = cause;
                            slots.release();
                        });
        Objects.requireNonNull(puts).start((int) (number % MACHINES), number, done);
    }

    @TearDown(Level.Iteration)
    public void awaitAnswers() {
        slots.acquireUninterruptibly(IN_FLIGHT);
        slots.release(IN_FLIGHT);
        if (failure != null) {
            throw new IllegalStateException("a put has failed", failure);
        }
    }
}
