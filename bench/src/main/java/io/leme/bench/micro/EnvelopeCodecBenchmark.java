package io.leme.bench.micro;

import io.leme.store.base.Bytes;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.codec.EnvelopeCodec;
import java.nio.ByteBuffer;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/// Measures the codec of log entries: one operation is one put, and one invocation is one envelope.
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class EnvelopeCodecBenchmark extends Microbenchmark {
    private static final int PUTS = 256;

    @Param("256")
    private int valueBytes;

    private Envelope envelope = new Envelopes(1, 1).ofPuts(1);
    private byte[] encoded = {};
    private byte[] lone = {};

    @Setup
    public void seal(BenchmarkParams run) {
        envelope = new Envelopes(100_000, valueBytes).ofPuts(run.getOpsPerInvocation());
        encoded = EnvelopeCodec.encode(envelope);
        var large =
                new Put(Bytes.utf8("pod"), Bytes.wrap(new byte[30_000]), 0, false, false, false);
        lone = EnvelopeCodec.encode(new Envelope(1, 1, List.of(large)));
    }

    /// An envelope with a single put of 30 KB.
    @Benchmark
    public List<Envelope> decodeLone() {
        return EnvelopeCodec.decode(ByteBuffer.wrap(lone));
    }

    @Benchmark
    @OperationsPerInvocation(PUTS)
    public byte[] encode() {
        return EnvelopeCodec.encode(envelope);
    }

    @Benchmark
    @OperationsPerInvocation(PUTS)
    public List<Envelope> decode() {
        return EnvelopeCodec.decode(ByteBuffer.wrap(encoded));
    }
}
