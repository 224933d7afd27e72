package io.leme.bench.micro;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// The base of the benchmarks of the gateway, on pods of about `valueBytes`.
public abstract class GatewayBenchmark extends Microbenchmark {
    @Param({"3000", "28672"})
    private int valueBytes = 3000;

    private @Nullable GatewayFixture gateway;

    @Setup
    public void open() throws InterruptedException {
        gateway = new GatewayFixture(valueBytes, closer);
        prepare();
    }

    /// Runs once, when the pods exist.
    void prepare() {}

    GatewayFixture gateway() {
        return Objects.requireNonNull(gateway);
    }
}
