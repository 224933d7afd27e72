package io.leme.machinery.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.common.tls.Identity;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.YamlDocument;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;

/// An HTTPS server on loopback that is an OpenID issuer at every path, and a webhook.
public final class ProviderServer implements AutoCloseable {
    private static final String DISCOVERY = "/.well-known/openid-configuration";

    private final Path folder;
    private final Path authority;
    private final IdentityFiles files;
    private final Identity identity;
    private final HttpsServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger fetches = new AtomicInteger();
    private volatile Function<JsonNode, String> webhook = _ -> "{}";

    /// @param certified whether the caller has shown a certificate
    public record Call(JsonNode review, String authorization, boolean certified) {}

    public ProviderServer(Path folder) throws IOException, GeneralSecurityException {
        var keys =
                PkiDirectory.open(
                        folder.resolve("provider"), Clock.systemUTC(), new SecureRandom());
        this.folder = folder;
        authority = keys.authorityCertificate();
        files = keys.identity("peer", CertificateProfile.peer("peer", List.of("127.0.0.1")));
        identity = files.read();
        SSLContext tls =
                ClientTls.trusting(PemFiles.certificates(authority), Optional.of(identity));
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(tls) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        SSLParameters wanted = tls.getDefaultSSLParameters();
                        wanted.setWantClientAuth(true);
                        parameters.setSSLParameters(wanted);
                    }
                });
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    /// Forgets the calls so far.
    ///
    /// @param statusOfSpec yields the status of a review in YAML, or an HTTP status code
    public void answer(Function<JsonNode, String> statusOfSpec) {
        calls.clear();
        webhook = statusOfSpec;
    }

    public List<Call> calls() {
        return calls;
    }

    /// The number of documents that were read from issuers.
    public int fetches() {
        return fetches.get();
    }

    /// Writes a file in which `$URL`, `$CA` (PEM) and `$KEY` (PEM in base64) are this server's.
    public Path write(String name, String text) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                text.replace("$URL", url())
                        .replace("$CA", new TextNode(Files.readString(authority)).toString())
                        .replace(
                                "$KEY",
                                Base64.getEncoder()
                                        .encodeToString(Files.readAllBytes(files.key()))));
    }

    /// @param user its fields in YAML
    public Path kubeconfig(String user) throws IOException {
        return kubeconfig("certificate-authority: provider/ca.crt", user);
    }

    public Path kubeconfig(String cluster, String user) throws IOException {
        return write(
                "webhook.yaml",
                """
                current-context: a
                contexts: [{name: a, context: {cluster: b, user: c}}]
                clusters: [{name: unused}, {name: b, cluster: {server: '$URL/review', %s}}]
                users: [{name: c, user: {%s}}]
                """
                        .formatted(cluster, user));
    }

    /// An ID token for the audience `kube`.
    ///
    /// @param claims in YAML
    public String token(String issuerPath, String claims) throws GeneralSecurityException {
        ObjectNode payload = yaml("{aud: kube, exp: 99999999999}").put("iss", url() + issuerPath);
        payload.setAll(yaml("{" + claims + "}"));
        SigningAlgorithm algorithm =
                identity.key().getAlgorithm().equals("EC")
                        ? SigningAlgorithm.ES256
                        : SigningAlgorithm.RS256;
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String text =
                base64.encodeToString(JsonText.compact(yaml("alg: " + algorithm)))
                        + "."
                        + base64.encodeToString(JsonText.compact(payload));
        return text
                + "."
                + base64.encodeToString(algorithm.sign(identity.key(), text.getBytes(UTF_8)));
    }

    public static ObjectNode yaml(String text) {
        try {
            return (ObjectNode) YamlDocument.strict(text);
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    private String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!path.equals("/review")) {
            fetches.incrementAndGet();
            String issuer = url() + path.replace(DISCOVERY, "").replace("/about", "");
            send(
                    exchange,
                    200,
                    path.equals("/keys")
                            ? JsonWebKeys.set(List.of(identity.certificate().getPublicKey()))
                            : yaml("{}").put("issuer", issuer).put("jwks_uri", url() + "/keys"));
            return;
        }
        JsonNode review = JsonText.parseStored(exchange.getRequestBody().readAllBytes());
        calls.add(
                new Call(
                        review,
                        exchange.getRequestHeaders().getFirst("authorization"),
                        isCertified((HttpsExchange) exchange)));
        ObjectNode answer = yaml("status: " + webhook.apply(review.path("spec")));
        send(exchange, answer.path("status").asInt(201), answer);
    }

    private static boolean isCertified(HttpsExchange exchange) {
        try {
            return exchange.getSSLSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    private static void send(HttpExchange exchange, int status, JsonNode answer)
            throws IOException {
        try (exchange) {
            byte[] body = JsonText.compact(answer);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
