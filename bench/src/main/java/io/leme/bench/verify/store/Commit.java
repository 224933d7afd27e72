package io.leme.bench.verify.store;

import io.leme.wire.kv.Event;
import java.util.List;

/// The events of one revision. A namespace has none in the revisions that others have made.
///
/// @param receivedNanos when the watch that records all revisions got them
record Commit(long revision, List<Event> events, long receivedNanos) {
    Commit {
        events = List.copyOf(events);
    }
}
