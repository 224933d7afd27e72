package io.leme.client.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The state of the store after one revision.
///
/// @param time when the revision was written; null if that is unknown
/// @param historyBytes as in [Stamp]; 0 if the revision has none
/// @param storedAt when this cluster has stored it, which a follower also knows of a revision that
///   it has copied late; null if it has no stamp
public record Moment(
        long revision, @Nullable Instant time, long historyBytes, @Nullable Instant storedAt) {
    public Moment(long revision, @Nullable Instant time, long historyBytes) {
        this(revision, time, historyBytes, time);
    }
}
