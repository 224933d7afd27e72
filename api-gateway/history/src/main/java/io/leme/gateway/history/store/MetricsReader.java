package io.leme.gateway.history.store;

import io.leme.client.config.Endpoint;
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.TlsLibrary;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Reads `/metrics` at the client ports of members.
public final class MetricsReader implements AutoCloseable {
    /// Selects what is used, because a new JVM takes long to decrypt and search the whole page.
    /// etcd and earlier releases ignore the parameters.
    private static final String PATH =
            "/metrics?prefix=leme_&prefix=etcd_disk_wal_fsync&prefix=etcd_server_quota";

    private final OutboundClient client = new OutboundClient(Map.of(), TlsLibrary.BORINGSSL);
    private final DialOptions options;
    private final boolean hasTlsFiles;

    /// @throws IllegalArgumentException if a file is unusable
    public MetricsReader(Optional<Path> authority, Optional<IdentityFiles> identity) {
        this.hasTlsFiles = authority.isPresent() || identity.isPresent();
        try {
            this.options =
                    new DialOptions(
                            Optional.of(authority.map(PemFiles::certificates).orElse(List.of())),
                            identity.map(IdentityFiles::read),
                            "",
                            Optional.empty(),
                            Optional.empty(),
                            false);
        } catch (PkiException unusable) {
            throw new IllegalArgumentException(unusable.getMessage(), unusable);
        }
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
        String url = (usesTls(endpoint) ? "https://" : "http://") + endpoint.authority() + PATH;
        return client.fetchText(
                        OutboundRequest.get(HttpUrl.parse(url), options),
                        patience,
                        MetricsPage.MAX_BYTES)
                .thenApply(page ->
                        page.status() == HttpURLConnection.HTTP_OK
                                ? new MetricsPage(page.body())
                                : MetricsPage.NONE)
                .exceptionally(_ -> MetricsPage.NONE);
    }

    @Override
    public void close() {
        client.closeIdle();
    }
}
