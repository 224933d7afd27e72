package io.leme.bench.ceiling;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/// Serves [EmptyKv] on a loopback port, with the gRPC and Netty settings of the store's client
/// port.
public record CeilingServer(Server server, EventLoopGroup accepting, EventLoopGroup loops)
        implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 2 << 20;

    /// Starts the server. Port 0 uses any free port.
    public static CeilingServer start(int port) throws IOException {
        EventLoopGroup accepting = group("client-accept", 1);
        EventLoopGroup loops = group("client-loop", Runtime.getRuntime().availableProcessors());
        Server server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                        .channelType(NioServerSocketChannel.class)
                        .bossEventLoopGroup(accepting)
                        .workerEventLoopGroup(loops)
                        .directExecutor()
                        .maxInboundMessageSize(MAX_REQUEST_BYTES)
                        .addService(new EmptyKv())
                        .build()
                        .start();
        return new CeilingServer(server, accepting, loops);
    }

    public int port() {
        return server.getPort();
    }

    void awaitEnd() throws InterruptedException {
        server.awaitTermination();
    }

    @Override
    public void close() {
        server.shutdownNow();
        var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
        var _ = accepting.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    }

    private static EventLoopGroup group(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /// KV service without data: every put succeeds, every range is empty, every transaction takes
    /// its first branch. Response headers contain ids and revisions of realistic size.
    static final class EmptyKv extends KVGrpc.KVImplBase {
        private static final ResponseHeader HEADER =
                ResponseHeader.newBuilder()
                        .setClusterId(0x123456789abcdef0L)
                        .setMemberId(0x0fedcba987654321L)
                        .setRevision(1_000_000)
                        .setRaftTerm(2)
                        .build();

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> answers) {
            answer(answers, PutResponse.newBuilder().setHeader(HEADER).build());
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answers) {
            answer(answers, RangeResponse.newBuilder().setHeader(HEADER).build());
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> answers) {
            answer(answers, TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true).build());
        }

        private static <A> void answer(StreamObserver<A> answers, A answer) {
            answers.onNext(answer);
            answers.onCompleted();
        }
    }
}
