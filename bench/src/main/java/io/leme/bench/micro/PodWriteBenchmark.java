package io.leme.bench.micro;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.testbed.body.ProtobufBodies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;

/// Measures the gateway's steps in a write: one operation is one step for a pod whose status
/// changes in one condition. Each step begins with the result of the one before.
public class PodWriteBenchmark extends GatewayBenchmark {
    private final List<byte[]> bodies = new ArrayList<>();
    private final List<ObjectNode> decoded = new ArrayList<>();
    private final List<ObjectNode> updated = new ArrayList<>();
    private int last;

    @Override
    void prepare() {
        for (int i = 0; i < GatewayFixture.PODS; i++) {
            var pod = gateway().pod(i);
            bodies.add(
                    ProtobufBodies.of(new String(gateway().changed(pod), StandardCharsets.UTF_8)));
            decoded.add(gateway().decode(bodies.getLast()));
            updated.add(gateway().update(pod, decoded.getLast()));
        }
    }

    @Benchmark
    public ObjectNode decode() {
        return gateway().decode(bodies.get(next()));
    }

    /// Sets defaults, tracks managed fields and validates.
    @Benchmark
    public ObjectNode update() {
        int number = next();
        return gateway().update(gateway().pod(number), decoded.get(number));
    }

    /// Does the work of [#decode] and [#update] for a strategic merge patch.
    @Benchmark
    public ObjectNode patch() {
        return gateway().patch(gateway().pod(next()));
    }

    @Benchmark
    public byte[] encode() {
        int number = next();
        return gateway().encode(gateway().pod(number), updated.get(number));
    }

    private int next() {
        last = (last + 1) % GatewayFixture.PODS;
        return last;
    }
}
