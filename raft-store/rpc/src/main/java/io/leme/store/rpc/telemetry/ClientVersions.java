package io.leme.store.rpc.telemetry;

import io.grpc.Metadata;
import io.leme.store.telemetry.Labels;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/// Counts calls by the client version that their metadata states (etcd: `client_requests_total`).
/// The number of versions that are counted separately is bounded, since a client may send any text.
///
/// Threads: any.
final class ClientVersions {
    private static final Metadata.Key<String> VERSION =
            Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER);

    private static final String UNKNOWN = "unknown";
    private static final String OTHER = "other";
    private static final int MAX_VERSIONS = 50;
    private static final int MAX_VERSION_LENGTH = 100;

    private final Map<String, LongAdder> unary = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> streams = new ConcurrentHashMap<>();

    void count(boolean isUnary, Metadata metadata) {
        String stated = metadata.get(VERSION);
        count(isUnary ? unary : streams, stated == null ? UNKNOWN : stated);
    }

    private static void count(Map<String, LongAdder> counts, String version) {
        LongAdder known = counts.get(version);
        if (known == null) {
            boolean fits = counts.size() < MAX_VERSIONS && version.length() <= MAX_VERSION_LENGTH;
            String kept = fits ? version : OTHER;
            known = counts.computeIfAbsent(kept, fresh -> new LongAdder());
        }
        known.increment();
    }

    void addTo(Map<Labels, Number> totals) {
        addTo(totals, "unary", unary);
        addTo(totals, "stream", streams);
    }

    private static void addTo(
            Map<Labels, Number> totals, String type, Map<String, LongAdder> counts) {
        counts.forEach((version, count) ->
                totals.put(
                        Labels.of("type", type).and("client_api_version", version), count.sum()));
    }
}
