package io.leme.gateway.telemetry;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// Tells which keys of KMS plugins are in use, so that one sees when a rotation is complete. The
/// names are those of kube-apiserver, and ids appear only as hashes. Thread-safe.
public final class KeyIdMetrics {
    private static final String PREFIX = "apiserver_envelope_encryption_";
    private static final String PROVIDER = "provider_name";
    private static final String KEY = "key_id_hash";
    private static final String SERVER = "apiserver_id_hash";
    private static final int MAX_SERIES = 100;

    private final InstantSource clock;
    private final String serverHash;
    private final Counter uses;
    private final Gauge lastUses;
    private final Gauge lastStatuses;
    private final Counter invalidIds;
    private final Gauge cacheSizes;

    /// The labels of series, by their unhashed values; the least recently used is first.
    private final SequencedMap<List<String>, String[]> usedKeys = new LinkedHashMap<>();

    private final SequencedMap<List<String>, String[]> reportedKeys = new LinkedHashMap<>();

    KeyIdMetrics(MetricFamilies families, String serverId, InstantSource clock) {
        this.clock = clock;
        this.serverHash = EncryptionMetrics.hash(serverId);
        String[] ofUse = {"transformation_type", PROVIDER, KEY, SERVER};
        uses =
                families.counter(
                        PREFIX + "key_id_hash_total",
                        "Values that were read or written with a key.",
                        ofUse);
        lastUses =
                families.gauge(
                        PREFIX + "key_id_hash_last_timestamp_seconds",
                        "Time of the last use of a key.",
                        ofUse);
        lastStatuses =
                families.gauge(
                        PREFIX + "key_id_hash_status_last_timestamp_seconds",
                        "Time at which the status of a plugin has last named a key.",
                        PROVIDER,
                        KEY,
                        SERVER);
        invalidIds =
                families.counter(
                        PREFIX + "invalid_key_id_from_status_total",
                        "Statuses of a plugin whose key id was empty or too long.",
                        PROVIDER,
                        "error");
        cacheSizes =
                families.gauge(
                        PREFIX + "dek_source_cache_size",
                        "Seeds in memory, which a plugin has to decrypt after a restart.",
                        PROVIDER);
    }

    public void recordRead(String provider, String keyId) {
        recordUse(List.of("from_storage", provider, keyId));
    }

    public void recordWrite(String provider, String keyId) {
        recordUse(List.of("to_storage", provider, keyId));
    }

    public synchronized void recordStatus(String provider, String keyId) {
        String[] labels = labels(reportedKeys, List.of(provider, keyId), lastStatuses::remove);
        lastStatuses.labelValues(labels).set(clock.millis() / 1000.0);
    }

    public void recordInvalidStatus(String provider, String keyId) {
        invalidIds.labelValues(provider, keyId.isEmpty() ? "empty" : "too_long").inc();
    }

    public void showCacheSize(String provider, long seeds) {
        cacheSizes.labelValues(provider).set((double) seeds);
    }

    private synchronized void recordUse(List<String> values) {
        String[] labels =
                labels(
                        usedKeys,
                        values,
                        old -> {
                            uses.remove(old);
                            lastUses.remove(old);
                        });
        uses.labelValues(labels).inc();
        lastUses.labelValues(labels).set(clock.millis() / 1000.0);
    }

    /// @param values end with the key id
    /// @param drop removes the series that makes room
    private String[] labels(
            SequencedMap<List<String>, String[]> recent,
            List<String> values,
            Consumer<String[]> drop) {
        String[] labels = recent.get(values);
        if (labels == null) {
            List<String> hashed = new ArrayList<>(values);
            hashed.add(EncryptionMetrics.hash(hashed.removeLast()));
            hashed.add(serverHash);
            labels = hashed.toArray(String[]::new);
        }
        recent.putLast(values, labels);
        if (recent.size() > MAX_SERIES) {
            drop.accept(recent.sequencedValues().removeFirst());
        }
        return labels;
    }
}
