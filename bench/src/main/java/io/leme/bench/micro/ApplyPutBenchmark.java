package io.leme.bench.micro;

import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Envelope;
import io.leme.store.command.MetaChange.RaiseFormat;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.storage.StateFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.infra.BenchmarkParams;

/// Measures the apply path: one operation is one put into up to 100,000 keys, and one invocation is
/// one entry. It includes decoding, multi-version rows, one batch for each entry, and the new read
/// view.
public class ApplyPutBenchmark extends Microbenchmark {
    private static final int PUTS = 256;
    private static final int KEYS = 100_000;
    private static final int PREPARED_BYTES = 32 << 20;

    private final List<byte[]> entries = new ArrayList<>();

    /// What the revisions are stamped with.
    public enum Stamping {
        NOTHING,
        TIME,
        TIME_AND_AUTHOR
    }

    @Param("256")
    private int valueBytes;

    @Param private Stamping stamping = Stamping.TIME;

    private final StateMachineFixture state = new StateMachineFixture(closer);
    private int next;

    @Setup
    public void open(BenchmarkParams run) {

        state.apply(new Envelope(1, 0, List.of(new RaiseFormat(StateFormat.STAMPS, List.of()))));
        Envelopes envelopes = new Envelopes(KEYS, valueBytes);
        int puts = run.getOpsPerInvocation();
        for (int i = 0; i < Math.ceilDiv(PREPARED_BYTES / valueBytes, puts); i++) {
            entries.add(EnvelopeCodec.encode(stamped(envelopes.ofPuts(puts))));
        }
    }

    private Envelope stamped(Envelope plain) {
        if (stamping == Stamping.NOTHING) {
            return plain;
        }
        List<CommandAuthor> authors =
                plain.commands().stream()
                        .map(_ -> stamping == Stamping.TIME ? CommandAuthor.NONE : kubelet())
                        .toList();
        return new Envelope(
                plain.origin(),
                plain.sequence(),
                System.currentTimeMillis(),
                plain.commands(),
                authors);
    }

    private static CommandAuthor kubelet() {
        return CommandAuthor.of(
                "gateway",
                "system:node:node-17",
                "kubelet/v1.37.0",
                "patch",
                UUID.randomUUID().toString(),
                "");
    }

    @Benchmark
    @OperationsPerInvocation(PUTS)
    public void put() {
        state.apply(entries.get(next++ % entries.size()));
    }
}
