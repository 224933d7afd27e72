package io.leme.store.mvcc.revision;

import java.util.List;

/// The events of one revision, in the order of the operations that caused them. Never empty.
///
/// @param lacksPrevious whether [Event#previous] was left out for a large value
public record RevisionEvents(long revision, List<Event> events, boolean lacksPrevious) {
    public RevisionEvents(long revision, List<Event> events) {
        this(revision, events, false);
    }

    public RevisionEvents {
        events = List.copyOf(events);
        if (events.isEmpty()) {
            throw new IllegalArgumentException("a revision has at least one event");
        }
    }
}
