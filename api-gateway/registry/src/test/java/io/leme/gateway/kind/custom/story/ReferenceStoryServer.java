package io.leme.gateway.kind.custom.story;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.leme.common.tls.Identity;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.SampleIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// A kube-apiserver on this machine, and the webhook that it calls.
final class ReferenceStoryServer implements StoryServer {
    private static final Duration POLL = Duration.ofMillis(250);

    private final String url;
    private final HttpClient http;
    private final HttpsServer hook;
    private final Identity hookIdentity;

    /// @param kubeconfig has one cluster and one user, and names their PEM files
    ReferenceStoryServer(Path kubeconfig) throws IOException, GeneralSecurityException {
        JsonNode config = ObjectDecoder.readConfiguration(Files.readAllBytes(kubeconfig));
        Function<String, Path> file =
                name -> kubeconfig.resolveSibling(config.findPath(name).asText());
        var user =
                new Identity(
                        PemFiles.certificates(file.apply("client-certificate")),
                        PemFiles.privateKey(file.apply("client-key")));
        url = config.findPath("server").asText();
        http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(
                                ClientTls.trusting(
                                        PemFiles.certificates(file.apply("certificate-authority")),
                                        Optional.of(user)))
                        .build();
        hookIdentity =
                new SampleIssuer(Instant.now().plus(Duration.ofDays(1)))
                        .root("CN=hook", SampleIssuer.host("localhost"));
        hook = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hook.setHttpsConfigurator(new HttpsConfigurator(serving(hookIdentity)));
        hook.setExecutor(Thread::startVirtualThread);
        hook.createContext("/", ReferenceStoryServer::convert);
        hook.start();
    }

    private static SSLContext serving(Identity identity)
            throws IOException, GeneralSecurityException {
        char[] password = "story".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "hook", identity.key(), password, identity.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, password);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        return tls;
    }

    private static void convert(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body =
                    JsonText.compact(
                            RenamingWebhook.answer(
                                    JsonText.parseAny(exchange.getRequestBody().readAllBytes())));
            exchange.getResponseHeaders().set("Content-Type", JSON);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    /// Waits out the 429 with which the server answers while it fills a new cache.
    @Override
    public Supplier<Answer> open(String method, String target, String type, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(url + target))
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        StoryServer.headers(method, type).forEach(request::header);
        var last = new AtomicReference<HttpResponse<Stream<String>>>();
        await(() -> {
            last.set(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines()).join());
            boolean filling = last.get().statusCode() == 429;
            if (filling) {
                last.get().body().forEach(_ -> {});
            }
            return !filling;
        });
        var response = last.get();
        return () ->
                new Answer(
                        response.statusCode(),
                        response.headers().allValues("warning"),
                        response.body().collect(Collectors.joining("\n")));
    }

    @Override
    public JsonNode webhook() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("url", "https://localhost:" + hook.getAddress().getPort() + "/")
                .put("caBundle", PemFiles.text(hookIdentity.certificate()).getBytes(UTF_8));
    }

    @Override
    public void await(BooleanSupplier condition) {
        var limit = new WaitLimit(Duration.ofMinutes(2));
        while (!condition.getAsBoolean()) {
            assertThat(limit.isOver()).as("the server is late").isFalse();
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        hook.stop(0);
    }
}
