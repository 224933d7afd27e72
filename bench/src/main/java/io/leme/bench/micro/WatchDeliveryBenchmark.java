package io.leme.bench.micro;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Setup;

/// Measures the last step of a watch: one operation takes a new change from the gateway's cache,
/// and makes the protobuf frame that an event loop would write. Further watchers share that frame.
public class WatchDeliveryBenchmark extends GatewayBenchmark {
    private static final int EVENTS = 64;

    private Reply.@Nullable NonBlockingSource watch;

    @Override
    void prepare() {
        watch = gateway().watch();
    }

    @Setup(Level.Invocation)
    public void change() throws InterruptedException {
        gateway().receive(EVENTS);
    }

    @Benchmark
    @OperationsPerInvocation(EVENTS)
    public List<Message> deliver(AllocationCounters allocation) {
        allocation.start();
        List<Message> frames = new ArrayList<>();
        while (frames.size() < EVENTS) {
            if (Objects.requireNonNull(watch).take(frames) == Reply.NonBlockingSource.State.ENDED) {
                throw new IllegalStateException("the watch has ended");
            }
        }
        allocation.stop(EVENTS);
        return frames;
    }
}
