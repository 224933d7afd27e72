package io.leme.gateway.telemetry;

import io.leme.common.digest.Digests;
import io.leme.machinery.meta.GroupResource;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The metrics of encryption at rest, with the names of kube-apiserver. The values of their labels
/// come from the configuration and the catalog. Thread-safe.
public final class EncryptionMetrics {
    private static final String STORAGE = "apiserver_storage_";
    private static final String RELOAD = "apiserver_encryption_config_controller_";
    private static final String TYPE = "transformation_type";
    private static final String PREFIX = "transformer_prefix";

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Counter operations;
    private final Histogram durations;
    private final Counter cacheMisses;
    private final Histogram kmsCalls;
    private final Counter reloads;
    private final Gauge reloadTimes;
    private final Info config;
    private final KeyIdMetrics keyIds;

    /// At most one for each gateway.
    ///
    /// @param serverId the name of its identity lease
    public EncryptionMetrics(RequestMetrics metrics, String serverId, InstantSource clock) {
        this.clock = clock;
        this.nanoTime = metrics.nanoClock();
        MetricFamilies families = metrics.families();
        keyIds = new KeyIdMetrics(families, serverId, clock);
        operations =
                families.counter(
                        STORAGE + "transformation_operations_total",
                        "Values that were encrypted or decrypted.",
                        "resource",
                        TYPE,
                        PREFIX,
                        "status");
        durations =
                families.histogram(
                        STORAGE + "transformation_duration_seconds",
                        "Time to encrypt or decrypt a value.",
                        MetricFamilies.exponential(5e-6, 2, 25),
                        TYPE,
                        PREFIX);
        cacheMisses =
                families.counter(
                        STORAGE + "envelope_transformation_cache_misses_total",
                        "Seeds that a KMS plugin had to decrypt.");
        kmsCalls =
                families.histogram(
                        "apiserver_envelope_encryption_kms_operations_latency_seconds",
                        "Duration of the calls of KMS plugins.",
                        MetricFamilies.exponential(1e-4, 2, 20),
                        "provider_name",
                        "method_name",
                        "grpc_status_code");
        reloads =
                families.counter(
                        RELOAD + "automatic_reloads_total",
                        "Attempts to apply a changed configuration of encryption.",
                        "status");
        reloadTimes =
                families.gauge(
                        RELOAD + "automatic_reload_last_timestamp_seconds",
                        "Time of the last attempt to apply a changed configuration of encryption.",
                        "status");
        config =
                families.info(
                        RELOAD + "last_config_info",
                        "The configuration of encryption that is in effect.",
                        "hash");
    }

    /// The time by which callers measure what they record.
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /// Its series appear with their first value.
    public OfPrefix ofPrefix(GroupResource resource, String prefix) {
        return new OfPrefix(
                new Direction(resource, "from_storage", prefix),
                new Direction(resource, "to_storage", prefix));
    }

    /// A text as the labels show it.
    public static String hash(String text) {
        return "sha256:" + Digests.sha256Hex(text);
    }

    public KeyIdMetrics keyIds() {
        return keyIds;
    }

    public void recordCacheMiss() {
        cacheMisses.inc();
    }

    public void recordKmsCall(String provider, String method, String code, long nanos) {
        kmsCalls.labelValues(provider, method, code).observe(MetricFamilies.seconds(nanos));
    }

    public void recordReload(boolean applied) {
        String status = applied ? "success" : "failure";
        reloads.labelValues(status).inc();
        reloadTimes.labelValues(status).set(clock.millis() / 1000.0);
    }

    public void showConfig(String hash) {
        config.setLabelValues(hash);
    }

    /// Counts and times what one provider does for one resource.
    public final class OfPrefix {
        private final Direction reads;
        private final Direction writes;

        private OfPrefix(Direction reads, Direction writes) {
            this.reads = reads;
            this.writes = writes;
        }

        /// See [EncryptionMetrics#nanoTime].
        public long nanoTime() {
            return nanoTime.getAsLong();
        }

        public void recordRead(boolean done, long nanos) {
            reads.record(done, nanos);
        }

        public void recordWrite(boolean done, long nanos) {
            writes.record(done, nanos);
        }
    }

    private record Series(CounterDataPoint count, DistributionDataPoint duration) {}

    private final class Direction {
        private final String resource;
        private final String type;
        private final String prefix;
        private volatile @Nullable Series successes;

        Direction(GroupResource resource, String type, String prefix) {
            this.resource = resource.toString();
            this.type = type;
            this.prefix = prefix;
        }

        void record(boolean done, long nanos) {
            if (!done) {
                operations.labelValues(resource, type, prefix, "unknown-non-grpc").inc();
                return;
            }
            Series series = successes;
            if (series == null) {
                series =
                        new Series(
                                operations.labelValues(resource, type, prefix, "OK"),
                                durations.labelValues(type, prefix));
                successes = series;
            }
            series.count().inc();
            series.duration().observe(MetricFamilies.seconds(nanos));
        }
    }
}
