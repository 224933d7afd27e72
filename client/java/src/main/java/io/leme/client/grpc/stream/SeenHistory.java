package io.leme.client.grpc.stream;

import io.grpc.Metadata;
import io.leme.wire.rpc.ResponseHeader;
import org.jspecify.annotations.Nullable;

/// What a watch stream has seen of its store's history. It shows that to the member of its next
/// call, and Leme answers whether its own history is another one. etcd ignores the headers.
///
/// Guarded by the lock of its [WatchStream].
final class SeenHistory {
    private static final Metadata.Key<String> LINEAGE =
            Metadata.Key.of("leme-lineage", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> OTHER_PAST =
            Metadata.Key.of("leme-other-past", Metadata.ASCII_STRING_MARSHALLER);

    /// Only the store reads it.
    private @Nullable String lineage;

    private long revision;
    private long term;

    Metadata addTo(Metadata request) {
        request.put(LINEAGE, lineage == null ? "none" : lineage + " " + revision + " " + term);
        return request;
    }

    /// @return whether the member contradicts what was seen before
    boolean onHeaders(Metadata response) {
        boolean otherPast = response.containsKey(OTHER_PAST);
        if (otherPast || lineage == null) {
            revision = 0;
            term = 0;
        }
        lineage = response.get(LINEAGE);
        return otherPast;
    }

    void onResponse(ResponseHeader header) {
        if (header.getRevision() > revision) {
            revision = header.getRevision();
            term = header.getRaftTerm();
        }
    }
}
