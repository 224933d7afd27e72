package io.leme.store.rpc.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.leme.store.base.BytePool;
import io.leme.store.rpc.RawConnection;
import io.leme.store.rpc.call.InboundMemory;
import io.leme.store.rpc.limit.ConnectionLimit;
import io.leme.store.service.BoundedExecutor;
import io.leme.store.service.maintenance.HealthChecks;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The bytes of one connection. Metrics come when the test lets them.
class Http1HandlerTest {
    private static final String VERSION = "GET /version HTTP/1.1\r\n\r\n";
    private static final String METRICS = "GET /metrics HTTP/1.1\r\n\r\n";
    private static final String POST = "POST /version HTTP/1.1\r\n";
    private static final int TOO_MANY_BYTES = InboundMemory.MIN_JSON_BYTES + 1;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");

    private final Queue<Runnable> reads = new ArrayDeque<>();
    private final BytePool pool = new BytePool(8 << 20);
    private final ConnectionLimit limit = new ConnectionLimit(1, 5 << 20);
    private Optional<JsonGateway> gateway = Optional.empty();
    private EmbeddedChannel connection = connect(1 << 20);

    private EmbeddedChannel connect(int maxMessageBytes) {
        var endpoints =
                new HttpEndpoints(
                        new HealthChecks(null, null, null, null, null),
                        () -> "metrics " + reads.size(),
                        new BoundedExecutor(reads::add),
                        gateway,
                        new HttpAccessRules(true, Set.of(), Set.of(), Set.of()));
        var memory =
                new InboundMemory(
                        new InboundMemory.Limits(pool, maxMessageBytes, Duration.ofHours(1)));
        var opened = new EmbeddedChannel();
        opened.freezeTime();
        Http1Handler.pipeline(endpoints, memory, limit.open(opened))
                .forEach(opened.pipeline()::addLast);
        return opened;
    }

    @AfterEach
    void memoryReturns() {
        connection.finishAndReleaseAll();
        reads.forEach(Runnable::run);
        connection.runPendingTasks();
        assertThat(pool.reservedBytes()).isZero();
        assertThat(limit.streamBytes().used()).isZero();
        assertThat(limit.connections().used()).isZero();
    }

    @Test
    void answersComeInTheOrderOfTheirRequests() {
        assertThat(send(METRICS + VERSION + METRICS)).isEmpty();
        assertThat(reads).as("one after the other").hasSize(1);
        assertThat(connection.config().isAutoRead()).isFalse();

        reads.remove().run();

        assertThat(received()).containsSubsequence("metrics 0", "{\"etcdserver\"").endsWith("}");
        assertThat(connection.config().isAutoRead()).as("nothing waits").isTrue();
        assertThat(reads).hasSize(1);
    }

    @Test
    void nothingIsDoneForAClientThatIsGone() {
        send(METRICS + METRICS + POST + "Content-Length: 2\r\n\r\n{}");
        var _ = connection.close();

        reads.remove().run();
        connection.runPendingTasks();

        assertThat(reads).isEmpty();
    }

    static Stream<Arguments> keptOpen() {
        return Stream.of(
                Arguments.of("HEAD /version HTTP/1.1\r\n\r\n", "200"),
                Arguments.of("OPTIONS * HTTP/1.1\r\n\r\n", "200"),
                Arguments.of("GET /version?" + "x".repeat(50_000) + " HTTP/1.1\r\n\r\n", "200"),
                Arguments.of(
                        "GET /version HTTP/1.1\r\nX: " + "x".repeat(1_000_000) + "\r\n\r\n", "200"),
                Arguments.of(
                        "GET /version HTTP/1.1\r\n" + "X: y\r\n".repeat(5_000) + "\r\n", "200"),
                Arguments.of("GET /none HTTP/1.1\r\n\r\n", "404"),
                Arguments.of("GET /%zz HTTP/1.1\r\n\r\n", "400"),
                Arguments.of(POST + "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n", "405"),
                Arguments.of("GET /version HTTP/1.0\r\nConnection: keep-alive\r\n\r\n", "200"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource
    void keptOpen(String request, String status) {
        String answers = send(request + VERSION);

        assertThat(statuses(answers)).containsExactly(status, "200");
        assertThat(answers).doesNotContain("connection: close");
        assertThat(connection.isOpen()).isTrue();
    }

    static Stream<Arguments> closedAsAnnounced() {
        return Stream.of(
                Arguments.of("GET /version HTTP/1.1\r\nConnection: close\r\n\r\n", "200"),
                Arguments.of("GET /version HTTP/1.0\r\n\r\n", "200"),
                Arguments.of("GET\r\n\r\n", "400"),
                Arguments.of("GET / HTTP/1.1\r\n" + "X:\r\n".repeat(50_000), "429"),
                Arguments.of("GET /" + "x".repeat(1_100_000) + " HTTP/1.1\r\n\r\n", "414"),
                Arguments.of("GET / HTTP/1.1\r\nX: " + "x".repeat(1_100_000) + "\r\n\r\n", "431"),
                Arguments.of(POST + "Content-Length: -5\r\n\r\n", "400"),
                Arguments.of(POST + "Transfer-Encoding: chunked\r\n\r\nnone\r\n", "400"),
                Arguments.of(POST + "Expect: more\r\n\r\n", "417"),
                Arguments.of(
                        POST + "Expect: more\r\nTransfer-Encoding: chunked\r\n\r\nnone\r\n", "417"),
                Arguments.of(
                        POST + "Expect: 100-continue\r\nContent-Length: 99999999\r\n\r\n", "413"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource
    void closedAsAnnounced(String request, String status) {
        String answers = send(request + METRICS);
        connection.advanceTimeBy(1, TimeUnit.SECONDS);
        connection.runPendingTasks();

        assertThat(statuses(answers)).containsExactly(status);
        assertThat(answers).contains("connection: close");
        assertThat(connection.isOpen()).isFalse();
        assertThat(reads).isEmpty();
    }

    @Test
    void anOldClientIsToldThatItsConnectionStays() {
        assertThat(send("GET /version HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"))
                .startsWith("HTTP/1.0 200")
                .contains("connection: keep-alive");
    }

    @Test
    void continueWaitsForEarlierAnswersAndLeavesLaterOnesWhole() {
        assertThat(send(METRICS + POST + "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n"))
                .isEmpty();

        reads.remove().run();

        assertThat(statuses(received())).containsExactly("200", "100");
        assertThat(send("{}HEAD /version HTTP/1.1\r\n\r\n"))
                .contains("Method Not Allowed\nHTTP/1.1 200")
                .endsWith("\r\n\r\n");
    }

    @Test
    void aLongBodyIsRefusedInItsTurnAndSkipped() {
        assertThat(send(METRICS + POST + "Content-Length: " + TOO_MANY_BYTES + "\r\n\r\n"))
                .isEmpty();

        reads.remove().run();

        assertThat(statuses(received())).containsExactly("200", "413");
        assertThat(statuses(send(" ".repeat(TOO_MANY_BYTES) + VERSION))).containsExactly("200");
    }

    @Test
    void tooManyChunksEndTheConnection() {
        String chunk = Integer.toHexString(TOO_MANY_BYTES) + "\r\n" + " ".repeat(TOO_MANY_BYTES);

        assertThat(send(POST + "Transfer-Encoding: chunked\r\n\r\n" + chunk))
                .startsWith("HTTP/1.1 413")
                .contains("connection: close");
    }

    @Test
    void theLimitOfBodiesFollowsThatOfMessages() {
        var _ = connection.close();
        connection = connect(4 << 20);
        String chunk = Integer.toHexString(5 << 20) + "\r\n" + " ".repeat(5 << 20) + "\r\n";

        assertThat(statuses(send(POST + "Transfer-Encoding: chunked\r\n\r\n" + chunk))).isEmpty();
        assertThat(pool.reservedBytes()).isEqualTo(5 << 20);
        assertThat(statuses(send("0\r\n\r\n" + POST + "Content-Length: 7000000\r\n\r\n")))
                .containsExactly("405", "413");
    }

    @Test
    void headersCountBeforeTheyAreComplete() {
        send("GET / HTTP/1.1\r\nX: " + "x".repeat(900_000));

        assertThat(limit.streamBytes().used()).isGreaterThan(800_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {VERSION, "GET /vers", POST + "Content-Length: 2\r\n\r\n{"})
    void anIdleConnectionIsClosed(String last) {
        send(VERSION);
        assertThat(staysOpenFor(Http1Handler.IDLE_TIMEOUT.minusSeconds(1))).isTrue();
        send(last);

        assertThat(staysOpenFor(Http1Handler.IDLE_TIMEOUT.minusSeconds(1))).isTrue();
        assertThat(staysOpenFor(Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void aConnectionThatWaitsForItsAnswerIsNotIdle() {
        send(METRICS);
        assertThat(staysOpenFor(Duration.ofHours(1))).isTrue();

        reads.remove().run();
        assertThat(statuses(received())).containsExactly("200");
        assertThat(staysOpenFor(Http1Handler.IDLE_TIMEOUT)).isFalse();
    }

    static Stream<String> aQuietStreamOrWebSocketIsNotIdle() {
        return Stream.of(
                RawConnection.post("/v3/watch", "", "{}"), RawConnection.upgrade("/v3/watch", ""));
    }

    @ParameterizedTest
    @MethodSource
    void aQuietStreamOrWebSocketIsNotIdle(String request) {
        var _ = connection.close();
        gateway = Optional.of(new JsonGateway(new SilentServices(), () -> false));
        connection = connect(1 << 20);

        send(request);

        assertThat(staysOpenFor(Duration.ofHours(1))).isTrue();
    }

    @Test
    void aConnectionBeyondTheLimitServesHealthChecksOnly() {
        EmbeddedChannel first = connection;
        connection = connect(1 << 20);

        String answers = send(VERSION + "POST /v3/kv/put HTTP/1.1\r\n\r\n");

        assertThat(statuses(answers)).containsExactly("200", "429");
        assertThat(answers).contains("too many connections", "connection: close");
        first.finishAndReleaseAll();
    }

    private boolean staysOpenFor(Duration time) {
        connection.advanceTimeBy(time.toMillis(), TimeUnit.MILLISECONDS);
        connection.runPendingTasks();
        return connection.isOpen();
    }

    private String send(String bytes) {
        connection.writeInbound(Unpooled.copiedBuffer(bytes, UTF_8));
        return received();
    }

    private String received() {
        connection.runPendingTasks();
        StringBuilder text = new StringBuilder();
        while (connection.readOutbound() instanceof ByteBuf piece) {
            text.append(piece.toString(UTF_8));
            piece.release();
        }
        return text.toString();
    }

    private static List<String> statuses(String answers) {
        return STATUS.matcher(answers).results().map(status -> status.group(1)).toList();
    }

    private static final class SilentServices extends io.grpc.Channel {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {}

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(String message, Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public String authority() {
            return "silent";
        }
    }
}
