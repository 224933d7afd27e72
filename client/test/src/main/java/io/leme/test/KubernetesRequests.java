package io.leme.test;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// The requests that prepare tests. They need no client library, because a project may have any.
final class KubernetesRequests {
    /// Tells these requests from those of tests in the server's history.
    static final String USER_AGENT = "leme-test";

    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final URI server;
    private final String token;
    private final HttpClient client;

    /// @param authority the certificate that signs the server's, as PEM
    KubernetesRequests(URI server, byte[] authority, String token) {
        this.server = server;
        this.token = token;
        this.client =
                HttpClient.newBuilder()
                        .sslContext(trusting(authority))
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIMEOUT)
                        .build();
    }

    /// Loads the JDK's HTTP client, which takes a while, before there is a server.
    static void load() {
        var unused = HttpClient.newHttpClient();
    }

    /// This and the following methods throw an `IllegalStateException` with the server's message if
    /// it refuses the request.
    Json get(String path) {
        return answer(send(request(path).GET()));
    }

    /// Empty if there is no such object.
    Optional<Json> find(String path) {
        return answerIfPresent(send(request(path).GET()));
    }

    /// @param object as [Json#write] takes it
    Json post(String path, Map<String, ?> object) {
        return send("POST", path, "application/json", Json.write(object));
    }

    /// Sends a JSON merge patch.
    Json patch(String path, Map<String, ?> patch) {
        return send("PATCH", path, "application/merge-patch+json", Json.write(patch));
    }

    /// Does nothing if there is no such object.
    void delete(String path) {
        answerIfPresent(send(request(path).DELETE()));
    }

    /// Sends any request. An answer without a body has no fields.
    Json send(String method, String path, String contentType, String body) {
        return answer(send(request(method, path, contentType, body)));
    }

    /// Empty if there is no such object.
    Optional<Json> sendIfPresent(String method, String path, String contentType, String body) {
        return answerIfPresent(send(request(method, path, contentType, body)));
    }

    /// Asks until there is a value, for at most a minute.
    ///
    /// @param failure the message if there is none
    static <T> T await(String failure, Supplier<Optional<T>> question) {
        long start = System.nanoTime();
        while (true) {
            Optional<T> value = question.get();
            if (value.isPresent()) {
                return value.get();
            }
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IllegalStateException(failure);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    /// Returns the revision of the new namespace; empty if there is one with this name.
    Optional<String> createNamespace(String name) {
        String namespace = Json.write(Map.of("metadata", Map.of("name", name)));
        return Optional.of(create(NAMESPACES, namespace).text("metadata", "resourceVersion"))
                .filter(revision -> !revision.isEmpty());
    }

    /// Whether a custom resource definition exists, and is not being deleted.
    boolean hasDefinition(String name) {
        return find(DEFINITIONS + "/" + name)
                .filter(found -> found.text("metadata", "deletionTimestamp").isEmpty())
                .isPresent();
    }

    /// Creates a custom resource definition, unless there is one with its name, and returns that
    /// name when its resource is served.
    ///
    /// @param definition as YAML or JSON
    String createDefinition(String definition) {
        return await(
                "a definition of this name is still being deleted",
                () -> {
                    Json created = create(DEFINITIONS, definition);
                    if (created.text("kind").equals("Status")) {
                        return Optional.of(created.text("details", "name"))
                                .filter(this::hasDefinition);
                    }
                    awaitServed(created);
                    return Optional.of(created.text("metadata", "name"));
                });
    }

    private void awaitServed(Json definition) {
        String path =
                String.join(
                        "/",
                        "/apis",
                        definition.text("spec", "group"),
                        definition.items("status", "storedVersions").get(0).text(),
                        definition.text("spec", "names", "plural"));
        await(
                path + " is not served",
                () ->
                        Optional.of(send(request(path + "?limit=1").GET()))
                                .filter(response -> response.statusCode() != NOT_FOUND));
    }

    /// Returns the created object, or a `Status` if there is one with its name.
    ///
    /// @param object as YAML or JSON
    private Json create(String path, String object) {
        HttpResponse<String> response = send(request("POST", path, "application/yaml", object));
        return response.statusCode() == CONFLICT ? Json.parse(response.body()) : answer(response);
    }

    private static Optional<Json> answerIfPresent(HttpResponse<String> response) {
        return response.statusCode() == NOT_FOUND
                ? Optional.empty()
                : Optional.of(answer(response));
    }

    private static Json answer(HttpResponse<String> response) {
        String body = response.body();
        if (response.statusCode() / 100 != 2) {
            String message = body.startsWith("{") ? Json.parse(body).text("message") : body;
            throw new IllegalStateException(
                    "the API server refuses %s %s: %s"
                            .formatted(
                                    response.request().method(),
                                    response.uri().getPath(),
                                    message));
        }
        return Json.parse(body.isEmpty() ? "{}" : body);
    }

    private HttpRequest.Builder request(String method, String path, String type, String body) {
        return request(path)
                .header("Content-Type", type)
                .method(method, BodyPublishers.ofString(body));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve(path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("User-Agent", USER_AGENT)
                .header("Accept", "application/json");
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "Leme does not answer. It may have ended; its log is shown with the test.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static SSLContext trusting(byte[] authority) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    "leme",
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(authority)));
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the certificate in the kubeconfig can't be used", e);
        }
    }
}
