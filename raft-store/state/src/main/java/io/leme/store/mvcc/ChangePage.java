package io.leme.store.mvcc;

import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionStamp;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answer to a [ChangeQuery].
///
/// @param next the first position that was not looked at; null if there is none
/// @param scanned how many events were looked at
public record ChangePage(List<StampedEvent> changes, @Nullable EventPosition next, long scanned) {
    /// An event with its place in its revision, and the stamp of that revision if it has one.
    public record StampedEvent(Event event, long sub, Optional<RevisionStamp> stamp) {}
}
