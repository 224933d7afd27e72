package io.leme.gateway.http.engine;

import static io.leme.fixtures.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.ShutdownSettings;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.StatusReply;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients that stop in the middle of a request or a response give their memory back.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class StalledClientsTest {
    private static final int MB = 1 << 20;
    private static final byte[] LARGE = new byte[40 * MB];

    /// Its clock stands still, so that no request is refused only because the machine is slow.
    private final MemoryBudget budget = new MemoryBudget(16 * MB, () -> 0);

    private final BlockingQueue<Reservation> started = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    private SSLContext tls;
    private ArmeriaServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        server =
                TestPort.open(
                                folder,
                                ShutdownSettings.AT_ONCE,
                                this::answer,
                                budget,
                                KeyServing.NONE)
                        .server();
        tls = TestPort.context();
    }

    @BeforeEach
    void forgetRequests() {
        started.clear();
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /full HTTP/1.1\r\n\r\n",
                "GET /chunked HTTP/1.1\r\n\r\n",
                "POST / HTTP/1.1\r\nContent-Length: 100\r\n\r\n{",
                "POST / HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n{",
                "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n{\r\n"
            })
    void whenTheyVanishAndWhenTheyAreDisconnected(String request) throws Exception {
        try (Socket _ = sending(request)) {
            awaitCharged();
        }
        awaitReleased();

        try (Socket socket = sending(request)) {
            Reservation stalled = awaitCharged();
            if (request.startsWith("GET")) {
                assertThat(status(socket)).endsWith("200");
            }
            stalled.disconnect();
            awaitReleased();
            if (request.startsWith("POST")) {
                assertThat(status(socket)).endsWith("429");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/full", "/chunked"})
    void aStalledStreamOfHttp2EndsWithAnError(String path) throws Exception {
        try (var client = HttpClient.newBuilder().sslContext(tls).build();
                var unread =
                        client.send(to(path).build(), HttpResponse.BodyHandlers.ofInputStream())
                                .body()) {
            awaitCharged().disconnect();
            awaitReleased();
            assertThatThrownBy(unread::readAllBytes).isInstanceOf(IOException.class);
        }
    }

    @Test
    void bodiesThatWaitForMemoryDoNotBlockOthersOnTheirConnection() throws Exception {
        var post = to("/").POST(HttpRequest.BodyPublishers.ofByteArray(new byte[MB])).build();
        var text = HttpResponse.BodyHandlers.ofString();
        try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
            client.send(post, text);
            var answers = Stream.generate(() -> client.sendAsync(post, text)).limit(12).toList();

            assertThat(answers).extracting(each -> each.join().body()).containsOnly("" + MB);
        }
        awaitReleased();
    }

    /// Such a body has no length but that in its prefix, and is copied three times.
    @Test
    void aBurstOfLargeGrpcMessagesWaitsForMemory() throws Exception {
        byte[] message = ByteBuffer.allocate(MB).putInt(1, MB - 5).array();
        var call =
                to("/copied")
                        .header("content-type", "application/grpc")
                        .POST(BodyPublishers.fromPublisher(BodyPublishers.ofByteArray(message)))
                        .build();
        var text = HttpResponse.BodyHandlers.ofString();
        try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
            assertThat(client.send(call, text).headers().firstValue("charged"))
                    .as("with the prefix, before the copies")
                    .contains("" + (MB + budget.totalBytes() / 2 / 4));
            var answers = Stream.generate(() -> client.sendAsync(call, text)).limit(12).toList();

            assertThat(answers).extracting(each -> each.join().body()).containsOnly("" + MB);
        }
        awaitReleased();
    }

    @Test
    void aLargeGrpcMessageThatIsLongerThanItsPrefixSaysIsRefused() throws Exception {
        byte[] message = ByteBuffer.allocate(2 * MB).putInt(1, MB - 5).array();
        var call =
                to("/").header("content-type", "application/grpc")
                        .POST(BodyPublishers.fromPublisher(BodyPublishers.ofByteArray(message)))
                        .build();
        try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
            assertThat(client.send(call, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("longer than the " + MB + " bytes that it announces");
        }
        awaitReleased();
    }

    @Test
    void unreadBodiesOfMostStreamsLeaveTheirConnectionAWindow() throws Exception {
        var body = BodyPublishers.ofByteArray(new byte[MB]);
        var text = HttpResponse.BodyHandlers.ofString();
        var client = HttpClient.newBuilder().sslContext(tls).build();
        try {
            client.send(to("/").build(), text);
            for (int i = 0; i < 240; i++) {
                var _ = client.sendAsync(to("/unread").POST(body).build(), text);
            }
            eventually(() -> started.size() == 241);

            var post = to("/").POST(body).timeout(Duration.ofMinutes(1)).build();
            for (int i = 0; i < 4; i++) {
                assertThat(client.send(post, text).body()).isEqualTo("" + MB);
            }
        } finally {
            client.shutdownNow();
            mayEnd.complete(true);
        }
        awaitReleased();
    }

    private Reply answer(Exchange exchange) {
        started.add(RequestMemory.current().orElseThrow());
        try {
            return switch (exchange.request().path()) {
                case "/full" -> Reply.json(200, LARGE);
                case "/chunked" -> {
                    RequestMemory.charge(MB);
                    yield new Reply.Chunked(200, List.of(), new LargeSource());
                }
                case "/unread" -> Reply.text(200, "" + mayEnd.join());
                case "/copied" -> {
                    int bytes = exchange.request().body().get().length;
                    long charged = budget.requests().usedBytes();
                    RequestMemory.charge(3L * bytes);
                    yield Reply.text(200, "" + bytes).with("charged", "" + charged);
                }
                default -> Reply.text(200, "" + exchange.request().body().get().length);
            };
        } catch (ApiException refusal) {
            return StatusReply.json(refusal.status());
        }
    }

    private Reservation awaitCharged() throws InterruptedException {
        eventually(() -> budget.requests().usedBytes() > 0);
        return started.take();
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
    }

    private void awaitReleased() {
        eventually(() -> budget.requests().usedBytes() == 0);
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(
                URI.create("https://127.0.0.1:" + server.address().getPort() + path));
    }

    private Socket sending(String request) throws IOException {
        Socket socket =
                tls.getSocketFactory()
                        .createSocket(server.address().getAddress(), server.address().getPort());
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private static final class LargeSource implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            boolean _ = sink.write(List.of(Message.of(LARGE)));
        }

        @Override
        public void stop() {}
    }
}
