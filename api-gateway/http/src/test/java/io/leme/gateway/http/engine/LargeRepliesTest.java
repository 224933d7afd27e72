package io.leme.gateway.http.engine;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.gateway.config.ServingSettings;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The memory of large responses, with and without a thread. A client counts as stalled by the time
/// since it last read, not since its response began.
@Tag("slow")
class LargeRepliesTest {
    /// More than the client's window of 16 MB, so the server has to send while a part is read.
    private static final int PART = 24 << 20;

    private static final String ON_LOOP = "/loop";
    private static final String PASSED_ON = "/passed-on";

    private final byte[] large = new byte[2 * PART];
    private final AtomicLong nanos = new AtomicLong();
    private final MemoryBudget budget = new MemoryBudget(16 << 20, nanos::get);
    private ArmeriaServer server;
    private SSLContext tls;
    private HttpClient client;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Identity own =
                PkiDirectory.open(folder, Clock.systemUTC(), new SecureRandom())
                        .identity("server", CertificateProfile.server("leme", List.of("localhost")))
                        .read();
        LoopCalls onLoop =
                (path, _) ->
                        switch (path) {
                            case ON_LOOP -> new LargeResponse();
                            case PASSED_ON -> new AbandonedResponse();
                            default -> null;
                        };
        server =
                ArmeriaServer.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        new TlsSettings(List.of(own.certificate()), own.key(), List.of(), Map.of()),
                        ServingSettings.STANDARD,
                        _ -> Reply.json(200, large),
                        budget,
                        new KeyServing(
                                _ -> false,
                                new CountDownLatch(0),
                                new AtomicReference<>(onLoop),
                                nanos::get));
        tls = SSLContext.getInstance("TLS");
        tls.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        client = HttpClient.newBuilder().sslContext(tls).build();
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range", "/v3/kv/range"})
    void aClientThatGoesOnReadingGetsTheWholeResponse(String path) throws Exception {
        try (InputStream response = open(path)) {
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            response.skipNBytes(PART);

            budget.requests().disconnectStalled();

            assertThat(budget.requests().disconnects()).isZero();
            assertThat(response.readAllBytes()).hasSize(PART);
        }
        eventually(() -> budget.requests().usedBytes() == 0);
    }

    @Test
    void aClientWhoseWindowHoldsTheWholeResponseProgressesByReadingItsSocket() throws Exception {
        try (var socket = tls.getSocketFactory().createSocket()) {
            socket.setReceiveBufferSize(1 << 16);
            socket.connect(server.address());
            socket.getOutputStream().write(callWithLargestWindow());
            socket.getInputStream().skipNBytes(1 << 20);
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            socket.getInputStream().skipNBytes(PART);

            budget.requests().disconnectStalled();

            assertThat(budget.requests().usedBytes()).isPositive();
            assertThat(budget.requests().disconnects()).isZero();
        }
    }

    private static byte[] callWithLargestWindow() throws Http2Exception {
        ByteBuf head = Unpooled.wrappedBuffer(new byte[256]).clear();
        var headers =
                new DefaultHttp2Headers()
                        .method("POST")
                        .scheme("https")
                        .authority("localhost")
                        .path(ON_LOOP);
        new DefaultHttp2HeadersEncoder()
                .encodeHeaders(1, headers.set("content-type", "application/grpc"), head);

        ByteBuf frames = Unpooled.wrappedBuffer(new byte[512]).clear();
        frames.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
        Http2CodecUtil.writeFrameHeader(frames, 6, Http2FrameTypes.SETTINGS, new Http2Flags(), 0);
        frames.writeChar(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE).writeInt(1 << 30);
        Http2CodecUtil.writeFrameHeader(
                frames, 4, Http2FrameTypes.WINDOW_UPDATE, new Http2Flags(), 0);
        frames.writeInt(1 << 30);
        Http2CodecUtil.writeFrameHeader(
                frames,
                head.readableBytes(),
                Http2FrameTypes.HEADERS,
                new Http2Flags().endOfHeaders(true),
                1);
        frames.writeBytes(head);
        Http2CodecUtil.writeFrameHeader(
                frames, 5, Http2FrameTypes.DATA, new Http2Flags().endOfStream(true), 1);
        return ByteBufUtil.getBytes(frames.writeZero(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range", "/v3/kv/range"})
    void aClientThatStopsReadingIsDisconnected(String path) throws Exception {
        try (InputStream response = open(path)) {
            response.skipNBytes(PART);

            eventually(() -> {
                nanos.addAndGet(Duration.ofHours(1).toNanos());
                budget.requests().disconnectStalled();
                return budget.requests().usedBytes() == 0;
            });

            assertThatThrownBy(response::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    /// [io.leme.fixtures.BufferLeaks] checks that those bytes are released.
    @Test
    void aCallThatIsPassedOnDropsWhatItHasAppended() throws Exception {
        try (InputStream response = open(PASSED_ON)) {
            assertThat(Arrays.mismatch(response.readAllBytes(), large)).isEqualTo(-1);
        }
    }

    private InputStream open(String path) throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "https://localhost:" + server.address().getPort() + path))
                        .header("content-type", "application/grpc")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[5]));
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        assertThat(response.headers().firstValue("content-type"))
                .contains(path.equals(ON_LOOP) ? "application/grpc" : "application/json");
        eventually(() -> budget.requests().usedBytes() >= large.length);
        return response.body();
    }

    /// Also appends after its end, as a member does that is still reading.
    private static final class AbandonedResponse implements LoopCalls.Work {
        private Runnable append = () -> {};

        @Override
        public void start(byte[] request, LoopCalls.Call call) {
            append = () -> call.append(ByteBuffer.wrap(new byte[] {1, 2, 3}));
            append.run();
            call.passOn();
        }

        @Override
        public void end() {
            append.run();
        }
    }

    private final class LargeResponse implements LoopCalls.Work {
        @Override
        public void start(byte[] request, LoopCalls.Call call) {
            call.append(ByteBuffer.wrap(large, PART, PART));
            call.respond(new byte[PART]);
        }

        @Override
        public void end() {}
    }
}
