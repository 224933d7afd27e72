package io.leme.gateway.history.store;

import io.leme.client.config.Endpoint;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// Reads `/metrics` at the client ports of members.
public final class MetricsReader implements AutoCloseable {
    /// Selects what is used, because a new JVM takes long to decrypt and search the whole page.
    /// etcd and earlier releases ignore the parameters.
    private static final String PATH =
            "/metrics?prefix=leme_&prefix=etcd_disk_wal_fsync&prefix=etcd_server_quota";

    private final Map<Boolean, HttpClient> clientsByTls = new ConcurrentHashMap<>();
    private final boolean hasTlsFiles;

    /// @throws IllegalArgumentException if a file is unusable
    public MetricsReader(Optional<Path> authority, Optional<IdentityFiles> identity) {
        this.hasTlsFiles = authority.isPresent() || identity.isPresent();
        if (hasTlsFiles) {
            try {
                SSLContext context =
                        ClientTls.trusting(
                                authority.map(PemFiles::certificates).orElse(List.of()),
                                identity.map(IdentityFiles::read));
                clientsByTls.put(true, builder(true).sslContext(context).build());
            } catch (GeneralSecurityException | IOException | PkiException unusable) {
                throw new IllegalArgumentException(unusable.getMessage(), unusable);
            }
        }
    }

    /// Without a context of its own, the client would read the platform's CAs, which takes 50 ms.
    private static HttpClient.Builder builder(boolean tls) {
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY);
        return tls
                ? builder
                : builder.sslContext(new SSLContext(null, null, "none") {})
                        .sslParameters(new SSLParameters());
    }

    boolean usesTls(Endpoint endpoint) {
        return switch (endpoint.security()) {
            case PLAIN, IN_PROCESS -> false;
            case TLS -> true;
            case AS_CLIENT -> hasTlsFiles;
        };
    }

    /// The result never fails, but may be [MetricsPage#NONE].
    public CompletableFuture<MetricsPage> read(Endpoint endpoint, Duration patience) {
        if (endpoint.security() == Endpoint.Security.IN_PROCESS) {
            return CompletableFuture.completedFuture(MetricsPage.NONE);
        }
        URI url =
                URI.create(
                        (usesTls(endpoint) ? "https://" : "http://") + endpoint.authority() + PATH);
        HttpClient http =
                clientsByTls.computeIfAbsent(usesTls(endpoint), tls -> builder(tls).build());
        return StoreStatus.within(
                        patience,
                        http.sendAsync(
                                HttpRequest.newBuilder(url).build(),
                                BodyHandlers.limiting(
                                        BodyHandlers.ofString(), MetricsPage.MAX_BYTES)))
                .thenApply(page ->
                        page.statusCode() == HttpURLConnection.HTTP_OK
                                ? new MetricsPage(page.body())
                                : MetricsPage.NONE)
                .exceptionally(_ -> MetricsPage.NONE);
    }

    @Override
    public void close() {
        clientsByTls.values().forEach(HttpClient::shutdownNow);
    }
}
