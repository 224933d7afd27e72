package io.leme.bench.micro;

import io.leme.store.command.codec.EnvelopeCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/// Measures the apply path: one operation is one put of 256 bytes into 100,000 keys, in entries of
/// 256 puts. It includes decoding, multi-version rows, one RocksDB batch for each entry, and the
/// new read view.
public class ApplyPutBenchmark extends StoreBenchmark {
    private static final int PUTS = 256;
    private static final int KEYS = 100_000;
    private static final int ENTRIES = 512;

    private final List<byte[]> entries = new ArrayList<>();
    private @Nullable StateMachineFixture state;
    private int next;

    @Setup
    public void open() throws IOException {
        state = new StateMachineFixture();
        Envelopes envelopes = new Envelopes(KEYS);
        for (int i = 0; i < ENTRIES; i++) {
            entries.add(EnvelopeCodec.encode(envelopes.ofPuts(PUTS)));
        }
    }

    @Benchmark
    @OperationsPerInvocation(PUTS)
    public void put() {
        Objects.requireNonNull(state).apply(entries.get(next++ % ENTRIES));
    }

    @TearDown
    public void close() throws IOException {
        Objects.requireNonNull(state).close();
    }
}
