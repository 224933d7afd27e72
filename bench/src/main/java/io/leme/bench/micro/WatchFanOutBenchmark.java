package io.leme.bench.micro;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the delivery of one event to many watchers: one operation is one applied change that
/// reaches `watchers` watchers of its prefix on 8 streams.
///
/// It includes matching, encoding once, and passing a message to every stream, but no sockets. The
/// benchmark publishes `burst` changes before it waits: 1 represents an idle store, 64 one with a
/// busy apply thread.
public class WatchFanOutBenchmark extends Microbenchmark {
    private static final int CHANGES = 64;

    @Param({"1", "100", "1000"})
    private int watchers;

    @Param({"1", "64"})
    private int burst;

    @Param("256")
    private int valueBytes;

    private Bytes value = Bytes.utf8("");
    private final Bytes key = Bytes.utf8("bench/000000000001");
    private final WatchHubFixture hub = new WatchHubFixture(closer);

    @Setup
    public void open() {
        value = new Envelopes(1, valueBytes).value();
        hub.watch(watchers, _ -> new KeyInterval(Bytes.utf8("bench/"), Bytes.utf8("bench0")));
    }

    @Benchmark
    @OperationsPerInvocation(CHANGES)
    public void change() {
        for (int i = 0; i < CHANGES; i++) {
            hub.publish(key, value, watchers);
            if ((i + 1) % burst == 0) {
                hub.awaitEvents();
            }
        }
    }
}
