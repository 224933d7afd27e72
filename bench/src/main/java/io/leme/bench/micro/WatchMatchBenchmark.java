package io.leme.bench.micro;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the search for matching watchers: one operation is one applied change that reaches one
/// of `watchers` watchers, each of one key or a small range. The cost should not depend on their
/// number.
public class WatchMatchBenchmark extends Microbenchmark {
    private static final int CHANGES = 64;
    private static final int SHUFFLED = 1 << 16;

    /// Kind of range that a watcher has.
    public enum Watched {
        KEY,
        RANGE
    }

    @Param({"10", "100000"})
    private int watchers;

    @Param private Watched watched = Watched.KEY;

    @Param("256")
    private int valueBytes;

    private Bytes value = Bytes.utf8("");
    private final WatchHubFixture hub = new WatchHubFixture(closer);
    private final Bytes[] keys = new Bytes[SHUFFLED];
    private int next;

    @Setup
    public void open() {
        var envelopes = new Envelopes(watchers, valueBytes);
        value = envelopes.value();
        hub.watch(
                watchers,
                i ->
                        switch (watched) {
                            case KEY -> KeyInterval.single(envelopes.key(i));
                            case RANGE -> new KeyInterval(envelopes.key(i), envelopes.key(i + 1));
                        });
        // Formatted in advance, because that costs more than finding the watcher.
        for (int i = 0; i < SHUFFLED; i++) {
            keys[i] = envelopes.key((int) (i * 7919L % watchers));
        }
    }

    @Benchmark
    @OperationsPerInvocation(CHANGES)
    public void change() {
        for (int i = 0; i < CHANGES; i++) {
            hub.publish(keys[next++ & (SHUFFLED - 1)], value, 1);
        }
        hub.awaitEvents();
    }
}
