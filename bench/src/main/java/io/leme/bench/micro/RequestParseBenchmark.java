package io.leme.bench.micro;

import io.grpc.MethodDescriptor.Marshaller;
import io.leme.store.command.Put;
import io.leme.store.rpc.call.RequestBuffer;
import io.leme.store.rpc.convert.RequestChecks;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.testbed.load.KeyGenerator;
import io.leme.wire.rpc.PutRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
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
    private final Marshaller<PutRequest> requests =
            RequestBuffer.inPlace(PutRequest.getDefaultInstance(), PutRequest.parser(), 1);
    private final ByteBuf message = Unpooled.buffer();

    @Setup
    public void encode() {
        message.writeBytes(new KeyGenerator("bench/", 1, valueBytes).put(0).toByteArray());
    }

    @Benchmark
    public Put parse() {
        var received = new RequestBuffer(message.readerIndex(0));
        PutRequest request = requests.parse(received);
        checks.check(request);
        received.recycle();
        return RequestConverter.put(request);
    }
}
