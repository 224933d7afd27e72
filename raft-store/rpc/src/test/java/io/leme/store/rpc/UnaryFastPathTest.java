package io.leme.store.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.leme.fixtures.Eventually;
import io.leme.store.net.Http2Frames;
import io.leme.store.rpc.call.AuthInterceptor.DelayedListener;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.call.RequestBuffer;
import io.leme.store.rpc.http2.UnaryMethods;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.rpc.telemetry.CallTraffic;
import io.leme.store.telemetry.Metrics;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// gRPC's own client calls a service that does as the key of a put says.
@Tag("slow")
class UnaryFastPathTest {
    private static final String PUT = KVGrpc.getPutMethod().getFullMethodName();

    /// gRPC's own way says this with each answer.
    private static final Metadata.Key<String> ACCEPTED =
            Metadata.Key.of("grpc-accept-encoding", Metadata.ASCII_STRING_MARSHALLER);

    private final Obedient service = new Obedient();
    private final LateStart lateStart = new LateStart();
    private final AtomicReference<Metadata> headers = new AtomicReference<>();
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void open() throws Exception {
        Metrics metrics = new Metrics();
        CallTraffic traffic =
                new CallTraffic(metrics, Map.of(PUT, metrics.calls("unary", "KV", "Put")));
        var requests =
                RequestBuffer.inPlace(PutRequest.getDefaultInstance(), PutRequest.parser(), 10);
        var put = KVGrpc.getPutMethod().toBuilder().setRequestMarshaller(requests).build();
        ServerServiceDefinition puts =
                ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
                        .addMethod(put, ServerCalls.asyncUnaryCall(service::put))
                        .build();
        UnaryMethods methods = new UnaryMethods(List.of(puts), List.of(lateStart), traffic);
        var limits = InboundMemory.Limits.standard(4 << 20);
        var connections = new ConnectionLimit(1000, 64 << 20);
        server =
                PlaintextPort.builder(Optional.empty(), limits, connections, traffic, methods)
                        .addService(puts)
                        .build()
                        .start();
        channel = channel().build();
    }

    private NettyChannelBuilder channel() {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .disableRetry()
                .usePlaintext();
    }

    @AfterEach
    void close() throws InterruptedException {
        channel.shutdownNow();
        server.shutdownNow();
        assertThat(server.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aCallInOneFrameTakesTheShortWay() {
        assertThat(put("answer 10").getPrevKv().getValue().size()).isEqualTo(10);

        assertThat(headers.get().containsKey(ACCEPTED)).isFalse();
    }

    @Test
    void soDoesOneInSeveralFrames() {
        for (int size : List.of(16_370, 16_384, 30_000, 250_000, 1_000_000)) {
            assertThat(client(channel).put(request("answer 10", size)).hasPrevKv()).isTrue();
            assertThat(headers.get().containsKey(ACCEPTED)).as("%d bytes", size).isFalse();
        }
    }

    /// Together they are larger than the window of their connection.
    @Test
    void theFramesOfManyCallsMayAlternate() throws Exception {
        List<ListenableFuture<PutResponse>> answers = new ArrayList<>();
        for (int i = 1; i <= 100; i++) {
            KVGrpc.KVFutureStub client = KVGrpc.newFutureStub(channel);
            answers.add(client.put(request("answer " + i, 3_000 * i)));
        }
        for (int i = 1; i <= 100; i++) {
            PutResponse answer = answers.get(i - 1).get(2, TimeUnit.MINUTES);
            assertThat(answer.getPrevKv().getValue().size()).isEqualTo(i);
        }
    }

    @Test
    void anyOtherIsServedByGrpc() {
        KVGrpc.KVBlockingStub client = client(channel);

        assertThat(client.withCompression("gzip").put(request("answer 10", 0)).hasPrevKv())
                .isTrue();
        assertThat(headers.get().containsKey(ACCEPTED)).as("compressed").isTrue();
        assertThat(client.put(request("answer 10", 1 << 20)).hasPrevKv()).isTrue();
        assertThat(headers.get().containsKey(ACCEPTED)).as("large").isTrue();
    }

    /// The request alone would fit into the window.
    @Test
    void aClientWhosePaddingHasUsedUpTheWindowMaySendMore() throws Exception {
        int frameBytes = 16 << 10;
        int contentBytes = frameBytes - 256;
        byte[] message = Http2Frames.message(request("answer 10", 1_040_000).toByteArray());
        Http2Frames frames =
                new Http2Frames()
                        .frame(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0)
                        .call(1, "/" + PUT);
        for (int i = 0; i < NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW / frameBytes; i++) {
            ByteBuffer frame = ByteBuffer.allocate(frameBytes).put((byte) 255);
            frames.data(
                    1,
                    Http2Flags.PADDED,
                    frame.put(message, i * contentBytes, contentBytes).array());
        }
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(Http2Frames.preface());
            socket.getOutputStream().write(frames.toArray());

            assertThat(typeOfFirstFrame(socket, 1)).isEqualTo(Http2FrameTypes.WINDOW_UPDATE);
        }
    }

    private static byte typeOfFirstFrame(Socket socket, int stream) throws IOException {
        var input = new DataInputStream(socket.getInputStream());
        while (true) {
            int lengthAndType = input.readInt();
            input.skipNBytes(1);
            if (input.readInt() == stream) {
                return (byte) lengthAndType;
            }
            input.skipNBytes(lengthAndType >>> Byte.SIZE);
        }
    }

    /// A server throws out who sends pings that follow nothing.
    @Test
    void aClientMayMeasureItsConnection() throws Exception {
        for (int size : List.of(1, 2_000, 100_000)) {
            PutRequest order = request("answer " + size, 0);

            assertThat(PingingClient.call(server.getPort(), KVGrpc.getPutMethod(), order, 9))
                    .isEqualTo("served");
        }
    }

    @Test
    void anAnswerMayHaveAnySize() {
        for (int size : List.of(1, 1_000, 2_000, 16_379, 16_380, 300_000)) {
            assertThat(put("answer " + size).getPrevKv().getValue().size()).isEqualTo(size);
        }
    }

    @Test
    void anAnswerLeavesAsTheClientLetsIt() {
        ManagedChannel narrow = channel().flowControlWindow(1_000).build();
        try {
            for (int size : List.of(900, 1_000, 10_000, 100_000)) {
                PutResponse answer = client(narrow).put(request("answer " + size, 0));

                assertThat(answer.getPrevKv().getValue().size()).isEqualTo(size);
            }
        } finally {
            narrow.shutdownNow();
        }
    }

    @Test
    void answersOfManySizesMayComeFromOtherThreads() throws Exception {
        for (int round = 0; round < 20; round++) {
            List<ListenableFuture<PutResponse>> answers = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                answers.add(later("elsewhere " + (1_100 + 25 * i)));
            }
            for (int i = 0; i < answers.size(); i++) {
                PutResponse answer = answers.get(i).get(2, TimeUnit.MINUTES);
                assertThat(answer.getPrevKv().getValue().size()).isEqualTo(1_100 + 25 * i);
            }
        }
    }

    @Test
    void errorsAreTold() {
        assertThat(refusal("refuse").getCode()).isEqualTo(Status.Code.OUT_OF_RANGE);
        assertThat(refusal("refuse").getDescription()).isEqualTo("too far, é");
        assertThat(refusal("throw").getCode()).isEqualTo(Status.Code.UNKNOWN);
        assertThat(refusal("answer nothing").getCode()).isEqualTo(Status.Code.INTERNAL);
        assertThat(put("answer 1").hasPrevKv()).as("the connection goes on").isTrue();
    }

    @Test
    void aServiceLearnsThatNobodyWaits() throws InterruptedException {
        var answer = later("wait");
        service.awaitEvent("waiting");

        answer.cancel(true);

        service.awaitEvent("cancelled");
    }

    /// The arrays of requests are reused, and a cancelled put may still wait for the log.
    @Test
    void aCancelledRequestKeepsItsBytes() throws InterruptedException {
        var answer = KVGrpc.newFutureStub(channel).put(request("wait", 3000));
        service.awaitEvent("waiting");
        answer.cancel(true);
        service.awaitEvent("cancelled");

        assertThat(lastKeyAfterAnotherPut()).isEqualTo("wait");
    }

    @Test
    void aFailedRequestKeepsItsBytes() {
        assertThatThrownBy(() -> client(channel).put(request("refuse", 3000)))
                .hasMessageContaining("too far");

        assertThat(lastKeyAfterAnotherPut()).isEqualTo("refuse");
    }

    @Test
    void theArrayOfASuccessfulRequestIsReused() {
        var _ = client(channel).put(request("answer 1", 3000));

        assertThat(lastKeyAfterAnotherPut()).isEqualTo("answer 2");
    }

    private String lastKeyAfterAnotherPut() {
        ByteString key = service.lastKey;
        var _ = client(channel).put(request("answer 2", 3000));
        return key.toStringUtf8();
    }

    @Test
    void whatIsCancelledBeforeItBeginsHasNoEffect() throws InterruptedException {
        lateStart.holds = true;
        var answer = later("answer 1");
        Runnable start = lateStart.held.poll(2, TimeUnit.MINUTES);
        answer.cancel(true);
        lateStart.awaitCancel();

        start.run();
        lateStart.holds = false;

        put("answer 2");
        service.awaitEvent("answer 2");
    }

    @Test
    void aCallEndsBeforeItsConnection() throws Exception {
        var answer = later("wait");
        service.awaitEvent("waiting");

        server.shutdown();
        assertThat(server.awaitTermination(300, TimeUnit.MILLISECONDS)).isFalse();
        service.waiting.onNext(Obedient.answer(5));
        service.waiting.onCompleted();

        assertThat(answer.get(2, TimeUnit.MINUTES).hasPrevKv()).isTrue();
        assertThat(server.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }

    private Status refusal(String order) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> put(order)).getStatus();
    }

    private PutResponse put(String order) {
        return client(channel).put(request(order, 0));
    }

    private ListenableFuture<PutResponse> later(String order) {
        return KVGrpc.newFutureStub(channel).put(request(order, 0));
    }

    private KVGrpc.KVBlockingStub client(ManagedChannel through) {
        return KVGrpc.newBlockingStub(through)
                .withDeadlineAfter(2, TimeUnit.MINUTES)
                .withInterceptors(
                        MetadataUtils.newCaptureMetadataInterceptor(
                                headers, new AtomicReference<>()));
    }

    private static PutRequest request(String order, int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(order))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }

    private static final class Obedient extends KVGrpc.KVImplBase {
        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
        private volatile StreamObserver<PutResponse> waiting;
        private volatile ByteString lastKey;

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> caller) {
            lastKey = request.getKey();
            String order = request.getKey().toStringUtf8();
            switch (order) {
                case "refuse" ->
                        caller.onError(
                                Status.OUT_OF_RANGE.withDescription("too far, é").asException());
                case "throw" -> throw new IllegalStateException("as ordered");
                case "answer nothing" -> caller.onCompleted();
                case "wait" -> {
                    ((ServerCallStreamObserver<PutResponse>) caller)
                            .setOnCancelHandler(() -> events.add("cancelled"));
                    waiting = caller;
                    events.add("waiting");
                }
                default -> {
                    events.add(order);
                    int bytes = Integer.parseInt(order.substring(order.indexOf(' ') + 1));
                    if (order.startsWith("elsewhere")) {
                        ForkJoinPool.commonPool().execute(() -> give(bytes, caller));
                    } else {
                        give(bytes, caller);
                    }
                }
            }
        }

        private static void give(int bytes, StreamObserver<PutResponse> caller) {
            caller.onNext(answer(bytes));
            caller.onCompleted();
        }

        static PutResponse answer(int bytes) {
            return PutResponse.newBuilder()
                    .setPrevKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])))
                    .build();
        }

        void awaitEvent(String expected) throws InterruptedException {
            assertThat(events.poll(2, TimeUnit.MINUTES)).isEqualTo(expected);
        }
    }

    /// Starts calls when it is told to.
    private static final class LateStart implements ServerInterceptor {
        private final BlockingQueue<Runnable> held = new LinkedBlockingQueue<>();
        private volatile boolean holds;
        private volatile ServerCall<?, ?> last;

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
            if (!holds) {
                return next.startCall(call, metadata);
            }
            last = call;
            var postponed = new DelayedListener<Q>(() -> {});
            held.add(() -> postponed.start(() -> next.startCall(call, metadata)));
            return postponed;
        }

        void awaitCancel() {
            Eventually.eventually(() -> last.isCancelled());
        }
    }
}
