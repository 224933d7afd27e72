package io.leme.store.archive.restore;

import io.leme.store.archive.format.BaseName;

/// The moment that a restore is asked for.
public sealed interface RestorePoint {
    /// The last state in the archive.
    record End() implements RestorePoint {}

    /// The state after the last revision that is not later than this time.
    record AtTime(long millis) implements RestorePoint {}

    record AtRevision(long revision) implements RestorePoint {}

    /// Whether the moment is that of `base`, or later.
    default boolean isFrom(BaseName base) {
        return switch (this) {
            case End _ -> true;
            case AtTime(long millis) -> base.timeMillis() <= millis;
            case AtRevision(long revision) -> base.revision() <= revision;
        };
    }
}
