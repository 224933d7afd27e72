package io.leme.gateway.http.engine;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.machinery.memory.MemoryBudget;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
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
    private HttpClient client;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        LoopCalls onLoop =
                (path, _) ->
                        switch (path) {
                            case ON_LOOP -> new LargeResponse();
                            case PASSED_ON -> new AbandonedResponse();
                            default -> null;
                        };
        var keys =
                new KeyServing(
                        _ -> false,
                        new CountDownLatch(0),
                        new AtomicReference<>(onLoop),
                        nanos::get);
        var patient =
                new ShutdownSettings(Duration.ZERO, false, Duration.ZERO, Duration.ofMinutes(4));
        server = TestPort.open(folder, patient, _ -> Reply.json(200, large), budget, keys).server();
        client = TestPort.client();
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
        try (RawHttp2 raw = callWithWindow(ON_LOOP, 1 << 30)) {
            InputStream socket = raw.socket().getInputStream();
            socket.skipNBytes(1 << 20);
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            socket.skipNBytes(PART);

            budget.requests().disconnectStalled();

            assertThat(budget.requests().usedBytes()).isPositive();
            assertThat(budget.requests().disconnects()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range", "/etcdserverpb.KV/Txn"})
    void aClientThatStopsReadingItsSocketLosesItsConnection(String path) throws Exception {
        try (RawHttp2 raw = callWithWindow(path, 1 << 30)) {
            InputStream socket = raw.socket().getInputStream();
            socket.skipNBytes(1 << 20);

            awaitCutOff();

            assertThatThrownBy(() -> socket.skipNBytes(PART)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range", "/etcdserverpb.KV/Txn"})
    void aClientThatStopsReadingOneStreamKeepsItsConnection(String path) throws Exception {
        try (RawHttp2 raw = callWithWindow(path, 1000)) {
            raw.call(3, ON_LOOP);
            raw.next(Http2FrameTypes.DATA);

            awaitCutOff();

            assertThat(raw.next(Http2FrameTypes.RST_STREAM).payload().getInt())
                    .isEqualTo((int) Http2Error.ENHANCE_YOUR_CALM.code());
            raw.socket().setSoTimeout(3 * (int) StreamControl.RESET_MILLIS);
            assertThatThrownBy(() -> raw.next(Http2FrameTypes.DATA))
                    .isInstanceOf(SocketTimeoutException.class);

            raw.socket().setSoTimeout(0);
            raw.announce(3, 0);
            assertThat(raw.next(Http2FrameTypes.DATA).stream()).isEqualTo(3);
        }
    }

    private RawHttp2 callWithWindow(String path, int bytes) throws Exception {
        var raw = RawHttp2.connect(server.address(), bytes);
        raw.call(1, path);
        raw.announce(1, 0);
        return raw;
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range", "/v3/kv/range"})
    void aClientThatStopsReadingIsDisconnected(String path) throws Exception {
        try (InputStream response = open(path)) {
            response.skipNBytes(PART);

            awaitCutOff();

            assertThatThrownBy(response::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    private void awaitCutOff() {
        eventually(() -> {
            nanos.addAndGet(Duration.ofHours(1).toNanos());
            budget.requests().disconnectStalled();
            return budget.requests().usedBytes() == 0;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {ON_LOOP, "/etcdserverpb.KV/Range"})
    void aShutdownWaitsForTheRestOfAResponse(String path) throws Exception {
        try (InputStream response = open(path)) {
            Thread shutdown = Thread.ofPlatform().start(server::close);
            eventually(() -> shutdown.getState() == Thread.State.TIMED_WAITING);

            assertThat(response.readAllBytes()).hasSize(large.length);
            shutdown.join();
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
                                        "https://127.0.0.1:" + server.address().getPort() + path))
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
