package io.leme.client.history;

import org.jspecify.annotations.Nullable;

/// The revision that a [Locator] has found, and the bounds of the history.
///
/// @param found null if no kept revision has a stamp that fits the time or the bytes, and for a
///   time at which a standby was behind its source
/// @param oldest the oldest revision that can be read
/// @param oldestStamped the oldest revision that can be read and has a stamp; null if there is none
public record Location(
        @Nullable Moment found, Moment oldest, @Nullable Moment oldestStamped, Moment newest) {}
