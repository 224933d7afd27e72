package io.leme.client.grpc.stream;

import io.grpc.Metadata;
import io.leme.wire.rpc.ResponseHeader;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What a watch stream has seen of its store's history. It shows that to the member of its next
/// call, and Leme answers whether its own history is another one. etcd ignores the headers.
///
/// Guarded by the lock of its owner.
public final class SeenHistory {
    private static final Metadata.Key<String> LINEAGE =
            Metadata.Key.of("leme-lineage", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> OTHER_PAST =
            Metadata.Key.of("leme-other-past", Metadata.ASCII_STRING_MARSHALLER);

    /// Only the store reads it.
    private @Nullable String lineage;

    private long revision;
    private long term;
    private long clusterId;
    private volatile boolean contradicted;
    private volatile String summary = "";

    /// The cluster's id, the term and the lineage; empty before the first response. Needs no lock.
    String summary() {
        return summary;
    }

    /// Takes over the [#summary] of an earlier stream, which had come to a revision.
    ///
    /// @throws IllegalArgumentException if the text is no summary
    void restore(String earlier, long reached) {
        String[] parts = earlier.split(" ", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("not a lineage: " + earlier);
        }
        clusterId = Long.parseLong(parts[0]);
        term = Long.parseLong(parts[1]);
        lineage = parts[2].isEmpty() ? null : parts[2];
        revision = reached;
    }

    /// Whether a member has denied the history, or has answered for another cluster.
    boolean isContradicted() {
        return contradicted;
    }

    public Metadata addTo(Metadata request) {
        request.put(LINEAGE, lineage == null ? "none" : lineage + " " + revision + " " + term);
        return request;
    }

    /// @return whether the member contradicts what was seen before
    public boolean onHeaders(Metadata response) {
        boolean otherPast = response.containsKey(OTHER_PAST);
        if (otherPast || lineage == null) {
            revision = 0;
            term = 0;
        }
        lineage = response.get(LINEAGE);
        contradicted |= otherPast;
        summary = "";
        return otherPast;
    }

    public void onResponse(ResponseHeader header) {
        if (header.getRevision() == 0) {
            return;
        }
        long termBefore = term;
        if (header.getRevision() > revision) {
            revision = header.getRevision();
            term = header.getRaftTerm();
        }
        if (summary.isEmpty() || term != termBefore) {
            contradicted |= clusterId != 0 && clusterId != header.getClusterId();
            clusterId = header.getClusterId();
            summary = clusterId + " " + term + " " + Objects.requireNonNullElse(lineage, "");
        }
    }
}
