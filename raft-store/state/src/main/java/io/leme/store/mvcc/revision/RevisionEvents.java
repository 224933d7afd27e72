package io.leme.store.mvcc.revision;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The events of one revision, in the order of the operations that caused them.
///
/// @param events empty only if they are `omitted`
/// @param lacksPrevious whether [Event#previous] was left out for a large value
/// @param omitted set by apply for a large revision; it may cover the preceding ones too
public record RevisionEvents(
        long revision, List<Event> events, boolean lacksPrevious, @Nullable OmittedEvents omitted) {
    public RevisionEvents(long revision, List<Event> events) {
        this(revision, events, false);
    }

    public RevisionEvents(long revision, List<Event> events, boolean lacksPrevious) {
        this(revision, events, lacksPrevious, null);
    }

    public RevisionEvents(long revision, OmittedEvents omitted) {
        this(revision, List.of(), false, omitted);
    }

    public RevisionEvents {
        events = List.copyOf(events);
        if (events.isEmpty() == (omitted == null)) {
            throw new IllegalArgumentException("a revision has at least one event, or omits all");
        }
    }
}
