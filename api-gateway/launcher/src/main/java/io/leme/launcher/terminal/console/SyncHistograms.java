package io.leme.launcher.terminal.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.config.Endpoint;
import io.leme.gateway.history.store.StoreStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/// Reads how long members take to sync their logs, which only their `/metrics` tell.
final class SyncHistograms implements AutoCloseable {
    private static final int MAX_PAGE_BYTES = 8 * 1024 * 1024;
    private static final String NUMBER = "\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?";
    private static final Pattern BUCKET =
            Pattern.compile(
                    "etcd_disk_wal_fsync_duration_seconds_bucket\\{le=\"(\\+Inf|%s)\",?} (%s)"
                            .formatted(NUMBER, NUMBER));

    private final HttpClient http;
    private final String defaultScheme;

    SyncHistograms(Optional<SSLContext> tls) {
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY);
        tls.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.defaultScheme = tls.isPresent() ? "https" : "http";
    }

    /// Asks all endpoints at once. The result waits for one of them, and adds `syncs` to the status
    /// of its member if it has answered.
    BiConsumer<Endpoint, ObjectNode> request(List<Endpoint> endpoints) {
        Map<Endpoint, CompletableFuture<String>> pages = new HashMap<>();
        endpoints.forEach(each -> pages.put(each, page(each)));
        return (endpoint, status) ->
                write(Objects.requireNonNull(pages.get(endpoint)).join(), status);
    }

    private CompletableFuture<String> page(Endpoint endpoint) {
        String scheme =
                switch (endpoint.security()) {
                    case PLAIN, IN_PROCESS -> "http";
                    case TLS -> "https";
                    case AS_CLIENT -> defaultScheme;
                };
        URI url = URI.create(scheme + "://" + endpoint.authority() + "/metrics");
        return StoreStatus.briefly(
                        http.sendAsync(
                                HttpRequest.newBuilder(url).build(),
                                BodyHandlers.limiting(BodyHandlers.ofString(), MAX_PAGE_BYTES)))
                .thenApply(HttpResponse::body)
                .exceptionally(_ -> "");
    }

    private static void write(String page, ObjectNode status) {
        for (Matcher bucket = BUCKET.matcher(page); bucket.find(); ) {
            ObjectNode syncs = status.withObjectProperty("syncs");
            long count = (long) Double.parseDouble(bucket.group(2));
            if (bucket.group(1).equals("+Inf")) {
                syncs.put("count", count);
            } else {
                syncs.withArrayProperty("bucketSeconds").add(Double.parseDouble(bucket.group(1)));
                syncs.withArrayProperty("buckets").add(count);
            }
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
