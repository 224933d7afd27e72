package io.leme.bench.micro;

import com.google.protobuf.ByteString;
import io.leme.gateway.http.CallHead;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.KeyApi;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.PutRequest;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the gateway's work for one put of a key, up to the call of its member.
public class KeyBenchmark extends Microbenchmark {
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final CallHead HEAD =
            new CallHead(List.of(new HttpField("token", "t")), List.of());

    @Param({"256", "3000"})
    private int valueBytes = 256;

    private KeyApi.@Nullable Port keys;
    private byte[] value = {};
    private byte[] message = {};

    @Setup
    public void open() throws InterruptedException {
        KeyApi.Port port = new KeyFixture(closer).keys;
        keys = port;
        value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        PutRequest put =
                Loads.putRequest(ByteString.copyFromUtf8("bench/1"), ByteString.copyFrom(value));
        int bytes = put.getSerializedSize();
        message =
                Unpooled.buffer(5 + bytes)
                        .writeByte(0)
                        .writeInt(bytes)
                        .writeBytes(put.toByteArray())
                        .array();
        // The event loop takes calls only after one has gone through the filters, and after the
        // gateway has authorized the caller in the background.
        var _ =
                port.handler()
                        .handle(
                                GatewayParts.exchange(
                                        "POST",
                                        PUT,
                                        Query.EMPTY,
                                        "content-type",
                                        "application/grpc",
                                        message));
        while (port.calls().open(PUT, () -> HEAD) == null) {
            Thread.sleep(1);
        }
    }

    /// Decoding, the kept decision, a seat, metrics, the translation and the response.
    @Benchmark
    public byte[] grpcPut() {
        LoopCalls.Work work =
                Objects.requireNonNull(Objects.requireNonNull(keys).calls().open(PUT, () -> HEAD));
        var call = new LocalCall(new CompletableFuture<>());
        work.start(message, call);
        byte[] response = call.response().join();
        work.end();
        return response;
    }

    /// All filters, and the call of the member on the request's thread.
    @Benchmark
    public Reply restPut() {
        return Objects.requireNonNull(keys)
                .handler()
                .handle(
                        GatewayParts.exchange(
                                "PUT",
                                "/kv/default/bench/1",
                                Query.EMPTY,
                                "content-type",
                                "text/plain",
                                value));
    }

    /// A call without a connection.
    private record LocalCall(CompletableFuture<byte[]> response) implements LoopCalls.Call {
        @Override
        public boolean tryCharge(String user, long bytes) {
            return true;
        }

        @Override
        public boolean isLate() {
            return false;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void append(ByteBuffer bytes) {
            throw new UnsupportedOperationException("a put returns no list");
        }

        @Override
        public void respond(byte[] start) {
            response.complete(start);
        }

        @Override
        public void refuse(List<HttpField> fields) {
            response.completeExceptionally(new IllegalStateException("refused: " + fields));
        }

        @Override
        public void passOn() {
            response.completeExceptionally(new IllegalStateException("the call needs a thread"));
        }
    }
}
