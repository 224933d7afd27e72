package io.leme.gateway.http.resource;

import io.leme.gateway.http.request.NegotiatedMediaType;
import io.leme.gateway.storage.WatchSignal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The [RecentEncodings] of each form in which objects are sent. Negotiation admits few forms.
///
/// Threads: any.
final class SharedEncodings {
    private final Map<Form, RecentEncodings> forms = new ConcurrentHashMap<>();

    /// @param compressedEvent the type of event, for a whole event in gzip
    private record Form(
            NegotiatedMediaType type, Optional<WatchSignal.ChangeType> compressedEvent) {}

    /// Objects without the head of an event.
    RecentEncodings objects(NegotiatedMediaType type) {
        return of(type, Optional.empty());
    }

    RecentEncodings compressedEvents(NegotiatedMediaType type, WatchSignal.ChangeType change) {
        return of(type, Optional.of(change));
    }

    private RecentEncodings of(NegotiatedMediaType type, Optional<WatchSignal.ChangeType> change) {
        return forms.computeIfAbsent(new Form(type, change), _ -> new RecentEncodings());
    }
}
