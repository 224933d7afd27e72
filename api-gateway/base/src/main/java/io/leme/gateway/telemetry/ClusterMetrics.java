package io.leme.gateway.telemetry;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The metrics that `leme up` adds to those of its gateway. They are read at each scrape.
///
/// @param problems how many there are of each kind
/// @param lastBackup empty if there is none, or the store does not answer
public record ClusterMetrics(
        Supplier<Map<String, Long>> problems, Supplier<Optional<Instant>> lastBackup) {
    void bindTo(MetricFamilies families) {
        families.observeValues(
                "leme_cluster_problems",
                "Problems of the machines, which 'leme status' describes.",
                series ->
                        problems.get()
                                .forEach((kind, count) -> series.call(count.doubleValue(), kind)),
                "kind");
        families.observeValues(
                "leme_backup_timestamp_seconds",
                "When 'leme backup' has last succeeded.",
                series ->
                        lastBackup
                                .get()
                                .ifPresent(time -> series.call((double) time.getEpochSecond())));
    }
}
