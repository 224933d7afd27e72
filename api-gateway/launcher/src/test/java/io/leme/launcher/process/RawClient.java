package io.leme.launcher.process;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import javax.net.ssl.SSLContext;

/// Sends requests as they are to the API server of a kubeconfig.
public record RawClient(String url, HttpClient http) implements AutoCloseable {
    public static RawClient of(String kubeconfig) throws Exception {
        Config config = Config.fromKubeconfig(kubeconfig);
        SSLContext tls =
                SSLUtils.sslContext(SSLUtils.keyManagers(config), SSLUtils.trustManagers(config));
        return new RawClient(
                config.getMasterUrl().replaceAll("/$", ""),
                HttpClient.newBuilder().sslContext(tls).build());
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
