package io.leme.store.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.telemetry.Metrics;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreMetricsTest {
    @TempDir Path folder;
    private final Metrics metrics = new Metrics();

    @Test
    void aQuotaIsExportedAsItWasSet() {
        new StoreMetrics(metrics).quota(4096, folder);

        assertThat(metrics.scrape().lines()).contains("etcd_server_quota_backend_bytes 4096.0");
    }

    @Test
    void aFileSystemWithoutASizeIsNoLimit() {
        new StoreMetrics(metrics).quota(-1, folder.resolve("missing"));

        assertThat(metrics.scrape().lines()).contains("etcd_server_quota_backend_bytes +Inf");
    }
}
