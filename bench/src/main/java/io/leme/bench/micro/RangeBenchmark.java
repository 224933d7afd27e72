package io.leme.bench.micro;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Command;
import io.leme.store.command.Envelope;
import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.mvcc.ReadView;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures ranges: one operation reads `keys` adjacent keys of 100,000, with values of 256 bytes,
/// without keeping them.
public class RangeBenchmark extends Microbenchmark {
    private static final int KEYS = 100_000;
    private static final int PUTS = 1000;

    @Param({"1", "1000"})
    private int keys;

    private final Envelopes envelopes = new Envelopes(KEYS, 256);
    private final StateMachineFixture state = new StateMachineFixture(closer);
    private int next;
    private long bytes;

    @Setup
    public void fill() {

        for (int from = 0; from < KEYS; from += PUTS) {
            List<Command> puts = new ArrayList<>();
            for (int number = from; number < from + PUTS; number++) {
                puts.add(envelopes.put(envelopes.key(number)));
            }
            state.apply(new Envelope(1, from, puts));
        }
    }

    @Benchmark
    public Result range() {
        int from = (int) ((next++ * 7919L) % (KEYS - keys));
        Bytes start = envelopes.key(from);
        KeyInterval range =
                keys == 1
                        ? KeyInterval.single(start)
                        : new KeyInterval(start, envelopes.key(from + keys));
        try (ReadView view = state.applier.open()) {
            return view.range(
                    Range.of(range),
                    (key, value, create, mod, version, lease) -> bytes += value.remaining());
        }
    }
}
