package io.leme.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/// Sends requests as they are to the API server of a kubeconfig.
public record RawClient(String url, HttpClient http) implements AutoCloseable {
    public static RawClient of(String kubeconfig) throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig);
        return of(config, SSLUtils.keyManagers(config));
    }

    private static RawClient of(Config config, KeyManager[] keys) throws Exception {
        SSLContext tls = SSLUtils.sslContext(keys, SSLUtils.trustManagers(config));
        return new RawClient(
                config.getMasterUrl().replaceAll("/$", ""),
                HttpClient.newBuilder().sslContext(tls).build());
    }

    public static RawClient withoutCertificate(String kubeconfig) throws Exception {
        return of(Config.fromKubeconfig(kubeconfig), null);
    }

    public HttpResponse<String> get(String path, String... headers)
            throws IOException, InterruptedException {
        return sendJson("GET", path, "", headers);
    }

    /// Posts an object, and fails unless it was created.
    public void create(String path, String json) throws IOException, InterruptedException {
        HttpResponse<String> response = sendJson("POST", path, json);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /// The body of a `PATCH` is a merge patch.
    public HttpResponse<String> sendJson(String method, String path, String json, String... headers)
            throws IOException, InterruptedException {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        Stream<String> all = Stream.concat(Stream.of("Content-Type", type), Stream.of(headers));
        return send(method, path, json, all.toArray(String[]::new));
    }

    /// @param headers names and values in turn
    public HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .headers(headers)
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
