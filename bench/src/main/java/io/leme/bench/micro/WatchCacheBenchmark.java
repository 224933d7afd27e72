package io.leme.bench.micro;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;

/// Measures the gateway's cache: one operation checks the value of one event, stores the pod and
/// its change, and offers that to one watch. As in a gateway, two threads share this work.
public class WatchCacheBenchmark extends GatewayBenchmark {
    private static final int EVENTS = 64;

    @Benchmark
    @OperationsPerInvocation(EVENTS)
    public void receive() throws InterruptedException {
        gateway().receive(EVENTS);
    }
}
