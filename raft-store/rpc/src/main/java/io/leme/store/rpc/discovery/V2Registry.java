package io.leme.store.rpc.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.store.config.DiscoverySettings;
import io.leme.store.config.SocketUrl;
import io.leme.store.tls.RestrictedTrustManager;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// The keys of a cluster in a service with etcd's v2 API, as discovery.etcd.io is one.
public final class V2Registry implements DiscoveryRegistry {
    private static final int MOST_RESPONSE_BYTES = 1 << 20;
    private static final int HTTP_PORT = 80;

    private final ObjectMapper json = new ObjectMapper();
    private final DiscoverySettings.V2 settings;
    private final HttpClient http;

    public V2Registry(DiscoverySettings.V2 settings) {
        this.settings = settings;
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(tls())
                        .followRedirects(HttpClient.Redirect.NORMAL);
        settings.proxy().map(SocketUrl::new).map(V2Registry::proxy).ifPresent(builder::proxy);
        this.http = builder.build();
    }

    private static SSLContext tls() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            TrustManager[] trust = {RestrictedTrustManager.ofServers(Optional.empty())};
            context.init(null, trust, null);
            return context;
        } catch (GeneralSecurityException | IOException unusable) {
            throw new IllegalStateException("the system's CAs cannot be used", unusable);
        }
    }

    private static ProxySelector proxy(SocketUrl url) {
        return ProxySelector.of(
                new InetSocketAddress(url.host(), url.port() < 0 ? HTTP_PORT : url.port()));
    }

    @Override
    public Optional<String> size() throws IOException {
        return Optional.ofNullable(node(request("/_config/size")).path("value").textValue());
    }

    @Override
    public List<Entry> entries() throws IOException {
        return node(request(""))
                .path("nodes")
                .valueStream()
                .map(node ->
                        new Entry(
                                node.path("key").asText().replaceFirst(".*/", ""),
                                node.path("value").asText(),
                                node.path("createdIndex").asLong()))
                .toList();
    }

    @Override
    public void register(String memberId, String peerUrls) throws IOException {
        String form = "value=" + URLEncoder.encode(peerUrls, StandardCharsets.UTF_8);
        node(
                request("/" + memberId + "?prevExist=false")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .PUT(BodyPublishers.ofString(form)));
    }

    private HttpRequest.Builder request(String path) {
        String cluster = settings.url().toString().replaceFirst("/+$", "");
        return HttpRequest.newBuilder(URI.create(cluster + path)).timeout(settings.timeout());
    }

    /// The node of the response; a missing one if there is no such key.
    private JsonNode node(HttpRequest.Builder request) throws IOException {
        HttpResponse<String> response;
        try {
            response =
                    http.send(
                            request.build(),
                            BodyHandlers.limiting(BodyHandlers.ofString(), MOST_RESPONSE_BYTES));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (IOException failure) {
            throw new IOException(settings.url().getHost() + ": " + failure, failure);
        }
        return switch (response.statusCode()) {
            case HttpURLConnection.HTTP_OK, HttpURLConnection.HTTP_CREATED ->
                    json.readTree(response.body()).path("node");
            case HttpURLConnection.HTTP_NOT_FOUND -> MissingNode.getInstance();
            default -> throw new IOException("HTTP status " + response.statusCode());
        };
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
