package io.leme.bench.micro;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.leme.bench.cost.ProcessorProfiler;
import io.leme.gateway.http.CallHead;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.KeyApi;
import io.leme.store.net.NettyPorts;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/// Measures the gateway's work for one put of a key, up to the call of its member.
public class KeyBenchmark extends Microbenchmark {
    private static final int BURST = 64;
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final CallHead HEAD =
            new CallHead(List.of(new HttpField("token", "t")), List.of());

    @Param({"256", "3000"})
    private int valueBytes = 256;

    private final EventLoopGroup clientLoop =
            NettyPorts.eventLoops(ProcessorProfiler.CLIENT_THREAD, 1);
    private KeyApi.@Nullable Port keys;
    private KVGrpc.@Nullable KVFutureStub client;
    private byte[] value = {};
    private PutRequest put = PutRequest.getDefaultInstance();
    private byte[] message = {};

    @Setup
    public void open() throws IOException, InterruptedException, ExecutionException {
        var gateway = new KeyFixture(closer);
        keys = gateway.keys;
        value = new byte[valueBytes];
        Arrays.fill(value, (byte) 'v');
        put = Loads.putRequest(ByteString.copyFromUtf8("bench/1"), ByteString.copyFrom(value));
        int bytes = put.getSerializedSize();
        message =
                Unpooled.buffer(5 + bytes)
                        .writeByte(0)
                        .writeInt(bytes)
                        .writeBytes(put.toByteArray())
                        .array();
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", gateway.port)
                        .sslContext(
                                GrpcSslContexts.forClient().trustManager(gateway.authority).build())
                        .channelType(NioSocketChannel.class)
                        .eventLoopGroup(clientLoop)
                        .directExecutor()
                        .build();
        closer.add("client loop", clientLoop);
        closer.add("client", channel::shutdownNow);
        client = KVGrpc.newFutureStub(channel);
        // The caller becomes known in the background.
        do {
            throughPort();
        } while (gateway.keys.calls().open(PUT, () -> HEAD) == null);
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

    /// As [#grpcPut], with TLS and HTTP/2. The client sends on a thread of its own.
    @Benchmark
    @OperationsPerInvocation(BURST)
    public void throughPort() throws InterruptedException, ExecutionException {
        KVGrpc.KVFutureStub stub = Objects.requireNonNull(client);
        var burst =
                clientLoop.submit(() -> Stream.generate(() -> stub.put(put)).limit(BURST).toList());
        for (Future<?> each : burst.get().reversed()) {
            each.get();
        }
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
