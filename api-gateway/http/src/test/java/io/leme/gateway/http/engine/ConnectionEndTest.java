package io.leme.gateway.http.engine;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.net.http.HttpResponse.BodyHandlers.ofInputStream;
import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.ConnectionSettings;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.config.TlsPolicy;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The settings of connections, and how they end: by GOAWAY, and in a shutdown.
class ConnectionEndTest {
    @TempDir static Path folder;

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @Test
    void aShutdownRefusesNewRequestsEndsWatchesAndWaitsForTheRest() throws Exception {
        var shutdown =
                new ShutdownSettings(
                        Duration.ZERO, true, Duration.ofMinutes(5), Duration.ofMinutes(5));
        TestPort port =
                TestPort.open(
                        TestPort.tls(folder, Map.of()),
                        ConnectionSettings.STANDARD,
                        shutdown,
                        this::handle);
        try (var client = TestPort.client()) {
            InputStream watch = client.send(port.get("/watch"), ofInputStream()).body();
            var slow = client.sendAsync(port.get("/slow"), ofString());
            entered.await();

            var closed = CompletableFuture.runAsync(port::close, Thread::startVirtualThread);

            assertThat(watch.readAllBytes()).isEmpty();
            HttpResponse<String> late = client.send(port.get("/api"), ofString());
            assertThat(late.statusCode()).isEqualTo(429);
            assertThat(late.headers().firstValue("retry-after")).contains("5");
            assertEventually(() ->
                    assertThat(client.send(port.get("/livez"), ofString()).statusCode())
                            .isEqualTo(200));
            assertThat(closed).isNotDone();
            released.complete(true);
            assertThat(slow.get().statusCode()).isEqualTo(200);
            closed.get();
        }
    }

    @Test
    void aResponseThatPrecedesTheBodyOfItsRequestIsNotReset() throws Exception {
        try (TestPort port =
                        TestPort.open(
                                TestPort.tls(folder, Map.of()),
                                ConnectionSettings.STANDARD,
                                ServingSettings.STANDARD.shutdown(),
                                _ -> Reply.text(401, "refused"));
                var client = TestPort.client()) {
            for (int i = 0; i < 10; i++) {
                var body = new SubmissionPublisher<ByteBuffer>();
                var put =
                        HttpRequest.newBuilder(port.get("/").uri())
                                .PUT(HttpRequest.BodyPublishers.fromPublisher(body))
                                .build();
                var response = client.sendAsync(put, ofString());
                CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(body::close);

                assertThat(response.get().body()).isEqualTo("refused");
            }
        }
    }

    /// Go's client sends nothing more of a call that has been answered, not even a reset.
    @Test
    void aGrpcCallThatIsAnsweredBeforeItsEndFreesItsStream() throws Exception {
        var one = new ConnectionSettings(TlsPolicy.STANDARD, List.of(), 1, 0, false, false);
        Http2Headers call =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("https")
                        .authority("leme")
                        .path("/etcdserverpb.KV/Put")
                        .add("content-type", "application/grpc");
        try (TestPort port =
                        TestPort.open(
                                TestPort.tls(folder, Map.of()),
                                one,
                                ShutdownSettings.AT_ONCE,
                                _ -> Reply.text(200, "refused"));
                var socket =
                        TestPort.context()
                                .getSocketFactory()
                                .createSocket("127.0.0.1", port.server().address().getPort());
                var encoder = new DefaultHttp2HeadersEncoder()) {
            OutputStream out = socket.getOutputStream();
            var in = new DataInputStream(socket.getInputStream());
            out.write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
            out.write(frame(Http2FrameTypes.SETTINGS, 0, 0, Unpooled.EMPTY_BUFFER));
            for (int stream = 1; stream < 6; stream += 2) {
                ByteBuf headers = Unpooled.buffer();
                encoder.encodeHeaders(stream, call, headers);
                out.write(frame(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, stream, headers));

                assertThat(typeOfLastFrame(in, stream)).isEqualTo(Http2FrameTypes.DATA);
            }
        }
    }

    private static byte[] frame(byte type, int flags, int stream, ByteBuf payload) {
        ByteBuf frame = Unpooled.buffer();
        Http2CodecUtil.writeFrameHeader(
                frame, payload.readableBytes(), type, new Http2Flags((short) flags), stream);
        return ByteBufUtil.getBytes(frame.writeBytes(payload));
    }

    private static byte typeOfLastFrame(DataInputStream in, int stream) throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            byte type = (byte) lengthAndType;
            boolean ends = new Http2Flags(in.readByte()).endOfStream();
            int id = in.readInt();
            in.skipNBytes(lengthAndType >>> Byte.SIZE);
            if (id == stream && (ends || type == Http2FrameTypes.RST_STREAM)) {
                return type;
            }
        }
    }

    /// As `leme up` stops.
    @Test
    void withTheStandardSettingsNoRequestIsWaitedFor() {
        var drain = new RequestDrain();
        assertThat(drain.enter()).isTrue();

        assertThat(ServingSettings.STANDARD.shutdown().longest()).isZero();
        drain.drain(ServingSettings.STANDARD.shutdown());

        assertThat(drain.enter()).isFalse();
    }

    @Test
    void afterGoawayAClientConnectsAnewAndKeepsItsRequests() throws Exception {
        var always = new ConnectionSettings(TlsPolicy.STANDARD, List.of(), 10, 1, false, false);
        try (TestPort port =
                        TestPort.open(
                                TestPort.tls(folder, Map.of()),
                                always,
                                ShutdownSettings.AT_ONCE,
                                this::handle);
                var client = TestPort.client()) {
            var slow = client.sendAsync(port.get("/slow"), ofString());
            entered.await();
            String first = client.send(port.get("/api"), ofString()).body();

            assertEventually(() ->
                    assertThat(client.send(port.get("/api"), ofString()).body())
                            .isNotEqualTo(first));

            released.complete(true);
            assertThat(slow.get().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void clientsAreToldHowManyStreamsAConnectionMayHave() throws Exception {
        var seven = new ConnectionSettings(TlsPolicy.STANDARD, List.of(), 7, 0, false, false);
        try (TestPort port =
                TestPort.open(
                        TestPort.tls(folder, Map.of()),
                        seven,
                        ShutdownSettings.AT_ONCE,
                        this::handle)) {
            assertThat(port.maxStreams()).isEqualTo(7);
        }
    }

    @Test
    void serversThatPermitItShareAPort() throws Exception {
        var sharing = new ConnectionSettings(TlsPolicy.STANDARD, List.of(), 10, 0, true, true);
        TlsSettings tls = TestPort.tls(folder, Map.of());
        try (TestPort one = TestPort.open(tls, sharing, ShutdownSettings.AT_ONCE, this::handle);
                TestPort two =
                        TestPort.open(
                                one.server().address().getPort(),
                                tls,
                                sharing,
                                ShutdownSettings.AT_ONCE,
                                this::handle)) {
            assertThat(two.server().address()).isEqualTo(one.server().address());
        }
    }

    /// Answers with the address of the client, which tells its connection.
    private Reply handle(Exchange exchange) {
        if (exchange.request().path().equals("/watch")) {
            return new Reply.Stream(200, List.of(), new SilentWatch(new CountDownLatch(1)));
        }
        if (exchange.request().path().equals("/slow")) {
            entered.countDown();
            released.join();
        }
        return Reply.text(200, exchange.request().remote());
    }

    private record SilentWatch(CountDownLatch stopped) implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            stopped.await();
        }

        @Override
        public void stop() {
            stopped.countDown();
        }
    }
}
