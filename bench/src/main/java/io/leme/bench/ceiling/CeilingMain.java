package io.leme.bench.ceiling;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.store.net.NettyPorts;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/// Entry point of `leme bench ceiling`, which the launcher starts with the JVM options of a store.
public final class CeilingMain {
    private static final String FLAG = "--listen-client-urls";
    private static final int MAX_REQUEST_BYTES = 2 << 20;

    private CeilingMain() {}

    public static void main(String[] arguments) throws Exception {
        List<String> words = Stream.concat(Stream.of("ceiling"), Stream.of(arguments)).toList();
        System.exit(CommandLine.run(BenchCommands.BENCH, words, CeilingMain::run));
    }

    /// Serves until the process is stopped.
    public static int run(CommandLine line) throws IOException, InterruptedException {
        if (!line.isGiven(FLAG)) {
            line.problem(FLAG + " is required");
        }
        int threads = Runtime.getRuntime().availableProcessors();
        var accepting = NettyPorts.eventLoops("client-accept", 1);
        var loops = NettyPorts.eventLoops("client-loop", threads);
        start(URI.create(line.text(FLAG)).getPort(), accepting, loops).awaitTermination();
        return 0;
    }

    /// Serves [EmptyKv] on a loopback port, with the gRPC settings of the store's client port.
    static Server start(int port, EventLoopGroup accepting, EventLoopGroup loops)
            throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return NettyServerBuilder.forAddress(address)
                .channelType(NioServerSocketChannel.class)
                .bossEventLoopGroup(accepting)
                .workerEventLoopGroup(loops)
                .directExecutor()
                .maxInboundMessageSize(MAX_REQUEST_BYTES)
                .addService(new EmptyKv())
                .build()
                .start();
    }

    /// KV service without data: every put succeeds, every range is empty, every transaction takes
    /// its first branch. Response headers contain ids and revisions of realistic size.
    public static class EmptyKv extends KVGrpc.KVImplBase {
        private static final ResponseHeader HEADER =
                ResponseHeader.newBuilder()
                        .setClusterId(0x123456789abcdef0L)
                        .setMemberId(0x0fedcba987654321L)
                        .setRevision(1_000_000)
                        .setRaftTerm(2)
                        .build();

        protected ResponseHeader header() {
            return HEADER;
        }

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> answers) {
            answer(answers, PutResponse.newBuilder().setHeader(header()).build());
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answers) {
            answer(answers, RangeResponse.newBuilder().setHeader(header()).build());
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> answers) {
            answer(
                    answers,
                    TxnResponse.newBuilder().setHeader(header()).setSucceeded(true).build());
        }

        protected static <A> void answer(StreamObserver<A> answers, A answer) {
            answers.onNext(answer);
            answers.onCompleted();
        }
    }
}
