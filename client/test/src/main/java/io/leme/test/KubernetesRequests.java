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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// The requests that prepare tests. They need no client library, because a project may have any.
final class KubernetesRequests {
    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long PAUSE_NANOS = Duration.ofMillis(5).toNanos();
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    /// The server's answer to a definition names what it serves from then on.
    private static final Pattern PLURAL =
            Pattern.compile("\"acceptedNames\":\\{[^}]*\"plural\":\"([^\"]+)\"");

    private static final Pattern VERSION = Pattern.compile("\"storedVersions\":\\[\"([^\"]+)\"");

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
        HttpResponse<String> response = send(request(path).GET());
        return response.statusCode() == NOT_FOUND
                ? Optional.empty()
                : Optional.of(answer(response));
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
        HttpResponse<String> response = send(request(path).DELETE());
        if (response.statusCode() != NOT_FOUND) {
            answer(response);
        }
    }

    /// Sends any request. An answer without a body has no fields.
    Json send(String method, String path, String contentType, String body) {
        return answer(
                send(
                        request(path)
                                .header("Content-Type", contentType)
                                .method(method, BodyPublishers.ofString(body))));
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

    void createNamespace(String name) {
        create(
                NAMESPACES,
                "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\""
                        + name
                        + "\"}}");
    }

    /// Returns without waiting for the answer.
    void deleteNamespace(String name) {
        var unused =
                client.sendAsync(
                        request(NAMESPACES + "/" + name).DELETE().build(),
                        BodyHandlers.discarding());
    }

    /// Creates a custom resource definition, unless there is one with its name, and returns when
    /// its resource is served.
    ///
    /// @param definition as YAML or JSON
    void createDefinition(String definition) {
        String created = create(DEFINITIONS, definition);
        if (created.isEmpty()) {
            return;
        }
        String plural = find(PLURAL, created);
        String group = find(Pattern.compile("\"name\":\"" + plural + "\\.([^\"]+)\""), created);
        String path = "/apis/" + group + "/" + find(VERSION, created) + "/" + plural;
        await(
                path + " is not served",
                () ->
                        Optional.of(send(request(path + "?limit=1").GET()))
                                .filter(response -> response.statusCode() != NOT_FOUND));
    }

    /// Returns the created object, or an empty text if there is one with its name.
    private String create(String path, String object) {
        HttpResponse<String> response =
                send(
                        request(path)
                                // Which also reads JSON.
                                .header("Content-Type", "application/yaml")
                                .POST(BodyPublishers.ofString(object)));
        if (response.statusCode() == CONFLICT) {
            return "";
        }
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException("the API server refuses it: " + response.body());
        }
        return response.body();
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

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve(path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token)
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

    private static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.find()) {
            throw new IllegalStateException("no " + pattern + " in " + text);
        }
        return matcher.group(1);
    }
}
