package io.leme.launcher.terminal.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.config.Endpoint;
import io.leme.gateway.history.store.MetricsPage;
import io.leme.gateway.history.store.MetricsReader;
import io.leme.gateway.history.store.StoreStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// Reads how long members take to sync their logs, which only their `/metrics` tell.
record SyncHistograms(MetricsReader metrics) {
    /// Asks all endpoints at once. The result waits for one of them, and adds `syncs` to the status
    /// of its member if it has answered.
    BiConsumer<Endpoint, ObjectNode> request(List<Endpoint> endpoints) {
        Map<Endpoint, CompletableFuture<MetricsPage>> pages = new HashMap<>();
        endpoints.forEach(each -> pages.put(each, metrics.read(each, StoreStatus.PATIENCE)));
        return (endpoint, status) ->
                write(Objects.requireNonNull(pages.get(endpoint)).join(), status);
    }

    private static void write(MetricsPage page, ObjectNode status) {
        page.byLabel("etcd_disk_wal_fsync_duration_seconds_bucket")
                .forEach((bound, count) -> {
                    ObjectNode syncs = status.withObjectProperty("syncs");
                    if (bound.equals("+Inf")) {
                        syncs.put("count", count.longValue());
                    } else {
                        syncs.withArrayProperty("bucketSeconds").add(Double.parseDouble(bound));
                        syncs.withArrayProperty("buckets").add(count.longValue());
                    }
                });
    }
}
