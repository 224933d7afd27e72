package io.leme.store.rpc.http;

import static io.leme.store.rpc.RawConnection.post;
import static io.leme.store.rpc.RawConnection.upgrade;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.store.RunningStore;
import io.leme.store.rpc.RawConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The streams of the JSON gateway over HTTP/1.1, HTTP/1.0 and WebSockets, with authentication.
@Tag("server")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GatewayStreamsTest {
    private static final String KEEPALIVE = "/v3/lease/keepalive";
    private static final String LEASE = "{\"ID\":7}";
    private static final String RENEWED = "\"ID\":\"7\",\"TTL\":\"600\"}}";
    private static final String LAST_CHUNK = "\r\n0\r\n\r\n";
    private static final String WATCH = "{\"create_request\":{\"key\":\"dw==\"}}";

    private final HttpClient http = HttpClient.newHttpClient();
    private RunningStore store;
    private String token = "";

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        store = RunningStore.start(directory, "http");
        String root = "{\"name\":\"root\",\"password\":\"secret\"}";
        call("/v3/lease/grant", "{\"ID\":7,\"TTL\":600}");
        call("/v3/auth/user/add", root);
        call("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        call("/v3/auth/enable", "{}");
        token = call("/v3/auth/authenticate", root).replaceAll("(?s).*\"token\":\"(.*)\"}", "$1");
    }

    @AfterAll
    void stop() {
        http.shutdownNow();
        store.close();
    }

    @Test
    void theConnectionTakesMoreRequestsAfterAStream() throws IOException {
        try (RawConnection connection = connect()) {
            for (int i = 0; i < 3; i++) {
                connection.send(post(KEEPALIVE, authorization(), LEASE));

                assertThat(connection.readThrough(LAST_CHUNK))
                        .contains(RENEWED)
                        .doesNotContain("connection: close");
            }
        }
    }

    @Test
    void requestsBehindStreamsAreAnswered() throws IOException {
        try (RawConnection connection = connect()) {
            connection.send(
                    post(KEEPALIVE, authorization(), LEASE + LEASE).repeat(40)
                            + "GET /version HTTP/1.1\r\nConnection: close\r\n\r\n");

            String answers = connection.readRest();

            assertThat(answers.split(RENEWED, -1)).hasSize(81);
            assertThat(answers).containsOnlyOnce("connection: close").contains("etcdserver");
        }
    }

    @Test
    void aStreamThatFailsAtOnceHasTheStatusOfItsError() throws IOException {
        try (RawConnection connection = connect()) {
            connection.send(post(KEEPALIVE, "Authorization: expired.1\r\n", LEASE));

            assertThat(connection.readThrough(LAST_CHUNK))
                    .startsWith("HTTP/1.1 401")
                    .contains("{\"error\":{\"code\":16,\"grpc_code\":16,", "invalid auth token");
            assertThat(connection.send(post(KEEPALIVE, authorization(), LEASE)).readHead())
                    .startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void aBodyWithTooManyRequestsIsRefused() throws IOException {
        try (RawConnection connection = connect()) {
            connection.send(post(KEEPALIVE, authorization(), "{}".repeat(100_001)));

            assertThat(connection.readHead()).startsWith("HTTP/1.1 400");
            assertThat(connection.readThrough("}")).contains("a body may have 100000 requests");
        }
    }

    @Test
    void anOldClientGetsNoChunks() throws IOException {
        try (RawConnection connection = connect()) {
            String headers = authorization() + "Connection: keep-alive\r\n";
            connection.send(post(KEEPALIVE, headers, LEASE).replace("HTTP/1.1", "HTTP/1.0"));

            assertThat(connection.readHead())
                    .contains("connection: close")
                    .doesNotContain("chunked");
            assertThat(connection.readRest()).startsWith("{\"result\"").endsWith(RENEWED + "\n");
        }
    }

    /// Python's client gives up the socket of a response with `Connection: close`, and Patroni
    /// could then not interrupt its watch.
    @Test
    void aWatchKeepsItsConnectionAndEndsWithIt() throws IOException {
        try (RawConnection connection = connect()) {
            connection.send(post("/v3/watch", authorization(), WATCH).repeat(2));

            assertThat(connection.readThrough("\"created\":true"))
                    .doesNotContain("connection: close");
        }
        awaitNoWatcher();
    }

    @Test
    void aWebSocketCarriesManyRequestsOfAWatch() throws Exception {
        Messages watch = open("/v3/watch?method=GET", this::withSubprotocol);
        assertThat(watch.socket.getSubprotocol()).isEqualTo("Bearer");

        watch.send(WATCH + "\n{\"create_request\":");
        assertThat(watch.next()).startsWith("{\"result\":").endsWith("\"created\":true}}");
        watch.send("{\"key\":\"eA==\"}}");
        assertThat(watch.next()).contains("\"watch_id\":\"1\",\"created\":true");
        call("/v3/kv/put", "{\"key\":\"dw==\",\"value\":\"dg==\"}");
        assertThat(watch.next()).contains("\"value\":\"dg==\"");
        watch.send("{\"cancel_request\":{\"watch_id\":1}}");
        assertThat(watch.next()).contains("\"canceled\":true");
        watch.socket.sendPing(UTF_8.encode("there")).get();
        assertThat(watch.next()).isEqualTo("pong there");

        watch.socket.sendClose(WebSocket.NORMAL_CLOSURE, "").get();
        assertThat(watch.next()).isEqualTo("close 1000");
        awaitNoWatcher();
    }

    @Test
    void aCookieHasTheTokenOfRenewals() throws Exception {
        Messages renewals =
                open(KEEPALIVE, request -> request.header("Cookie", "a=b; token=" + token));

        renewals.send(LEASE.repeat(100));

        for (int i = 0; i < 100; i++) {
            assertThat(renewals.next()).endsWith(RENEWED);
        }
        renewals.send("{\"ID\":\"seven\"}");
        assertThat(renewals.next()).startsWith("{\"error\":{\"code\":3,");
        assertThat(renewals.next()).isEqualTo("close 1007");
    }

    @Test
    void aWebSocketWithoutATokenIsRefusedLikeOtherCalls() throws Exception {
        Messages watch = open("/v3/watch", UnaryOperator.identity()).send(WATCH);
        Messages put = open("/v3/kv/put", UnaryOperator.identity()).send("{\"key\":\"eA==\"}");

        assertThat(watch.next()).contains("\"canceled\":true", "user name is empty");
        assertThat(put.next()).contains("user name is empty");
        assertThat(put.next()).isEqualTo("close 1000");
    }

    @Test
    void aUnaryCallEndsItsWebSocket() throws Exception {
        Messages lease = open("/v3/lease/timetolive", this::withSubprotocol).send(LEASE + LEASE);

        assertThat(lease.next()).startsWith("{\"header\":").contains("\"grantedTTL\":\"600\"");
        assertThat(lease.next()).isEqualTo("close 1000");
    }

    @Test
    void aWrongHandshakeLeavesTheConnectionToHttp() throws IOException {
        try (RawConnection connection = connect()) {
            connection.send(
                    upgrade("/v3/watch", "").replace("Version: 13", "Version: 8")
                            + upgrade("/v3/watch", "").replace("GET", "POST")
                            + upgrade("/v3/none", "")
                            + upgrade("/v3/watch", ""));

            assertThat(connection.readThrough("HTTP/1.1 101"))
                    .containsSubsequence("HTTP/1.1 400", "HTTP/1.1 405", "HTTP/1.1 404");
        }
    }

    private void awaitNoWatcher() {
        Eventually.eventually(
                "no watcher is left",
                () -> call("/metrics", "").contains("etcd_debugging_mvcc_watcher_total 0.0"));
    }

    private String authorization() {
        return "Authorization: " + token + "\r\n";
    }

    private WebSocket.Builder withSubprotocol(WebSocket.Builder request) {
        return request.subprotocols("Bearer", token);
    }

    private RawConnection connect() throws IOException {
        return new RawConnection(URI.create("http://127.0.0.1:" + store.clientPort));
    }

    /// Without a body it is a GET.
    private String call(String path, String body) {
        String headers = (token.isEmpty() ? "" : authorization()) + "Connection: close\r\n";
        String request = post(path, headers, body);
        try (RawConnection connection = connect()) {
            connection.send(body.isEmpty() ? request.replace("POST", "GET") : request);
            assertThat(connection.readHead()).startsWith("HTTP/1.1 200");
            return connection.readRest();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    private Messages open(String path, UnaryOperator<WebSocket.Builder> request) throws Exception {
        Messages messages = new Messages();
        URI url = URI.create("ws://127.0.0.1:" + store.clientPort + path);
        messages.socket = request.apply(http.newWebSocketBuilder()).buildAsync(url, messages).get();
        return messages;
    }

    /// What a WebSocket receives, as texts.
    private static final class Messages implements WebSocket.Listener {
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final StringBuilder text = new StringBuilder();
        private WebSocket socket;

        Messages send(String message) throws Exception {
            socket.sendText(message, true).get();
            return this;
        }

        String next() throws InterruptedException {
            return received.take();
        }

        @Override
        public void onOpen(WebSocket opened) {
            opened.request(Long.MAX_VALUE);
        }

        @Override
        public CompletionStage<?> onText(WebSocket source, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                received.add(text.toString());
                text.setLength(0);
            }
            return null;
        }

        @Override
        public CompletionStage<?> onPong(WebSocket source, ByteBuffer data) {
            received.add("pong " + UTF_8.decode(data));
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket source, int status, String reason) {
            received.add("close " + status);
            return null;
        }

        @Override
        public void onError(WebSocket source, Throwable failure) {
            received.add(failure.toString());
        }
    }
}
