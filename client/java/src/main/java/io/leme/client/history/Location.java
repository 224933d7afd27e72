package io.leme.client.history;

import org.jspecify.annotations.Nullable;

/// The revision that a [Locator] has found, and the bounds of the history.
///
/// @param found null if no kept revision has a stamp that fits the time or the bytes
/// @param oldest the oldest revision that can be read
/// @param oldestStamped the oldest revision that can be read and has a stamp; null if there is none
/// @param lastCopied in place of `found` for a time at which a follower was behind: the revision
///   that it had then, while its source may have had a later one
public record Location(
        @Nullable Moment found,
        Moment oldest,
        @Nullable Moment oldestStamped,
        Moment newest,
        @Nullable Moment lastCopied) {
    public Location(
            @Nullable Moment found, Moment oldest, @Nullable Moment oldestStamped, Moment newest) {
        this(found, oldest, oldestStamped, newest, null);
    }

    /// The last revision that is known not to be after the target; null if there is none.
    public @Nullable Moment lowerBound() {
        return found == null ? lastCopied : found;
    }
}
