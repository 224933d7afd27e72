package io.leme.bench.micro;

import io.leme.bench.load.KeyGenerator;
import io.leme.store.command.Put;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.wire.rpc.PutRequest;
import java.io.IOException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the front of the store: one operation parses and checks the message of one put, and
/// converts it to a command.
public class RequestParseBenchmark extends Microbenchmark {
    private static final int MAX_TXN_OPS = 128;

    @Param("256")
    private int valueBytes;

    private final RequestChecks checks = new RequestChecks(MAX_TXN_OPS);
    private byte[] message = {};

    @Setup
    public void encode() {
        var keys = new KeyGenerator("bench/", 1, valueBytes);
        message =
                PutRequest.newBuilder()
                        .setKey(keys.at(0))
                        .setValue(keys.value(0))
                        .build()
                        .toByteArray();
    }

    @Benchmark
    public Put parse() throws IOException {
        PutRequest request = PutRequest.parseFrom(message);
        checks.check(request);
        return RequestConverter.put(request);
    }
}
