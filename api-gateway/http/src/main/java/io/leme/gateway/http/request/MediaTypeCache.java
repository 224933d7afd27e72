package io.leme.gateway.http.request;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers the media types that were negotiated, because clients send few different `Accept`
/// headers.
///
/// Threads: any.
public final class MediaTypeCache {
    private static final int MAX_CACHED = 1000;

    /// Longer headers are not remembered.
    private static final int MAX_HEADER_LENGTH = 500;

    private final Map<Key, NegotiatedMediaType> negotiated = new ConcurrentHashMap<>();

    private record Key(
            String acceptHeader, NegotiatedMediaType.ResponseKind kind, boolean hasProtobuf) {}

    /// As [NegotiatedMediaType#negotiate].
    public NegotiatedMediaType negotiate(
            String acceptHeader, NegotiatedMediaType.ResponseKind kind, boolean hasProtobuf) {
        Key key = new Key(acceptHeader, kind, hasProtobuf);
        NegotiatedMediaType known = negotiated.get(key);
        if (known == null) {
            known = NegotiatedMediaType.negotiate(acceptHeader, kind, hasProtobuf);
            remember(key, known);
        }
        return known;
    }

    private void remember(Key key, NegotiatedMediaType type) {
        if (key.acceptHeader().length() > MAX_HEADER_LENGTH) {
            return;
        }
        if (negotiated.size() >= MAX_CACHED) {
            negotiated.clear();
        }
        negotiated.put(key, type);
    }
}
