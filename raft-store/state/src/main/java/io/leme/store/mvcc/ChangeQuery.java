package io.leme.store.mvcc;

import io.leme.store.base.KeyInterval;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks for one page of the changes of some keys.
///
/// @param withPrevious whether events have the version that they replaced
/// @param withValues false to leave out all values
public record ChangeQuery(
        List<KeyInterval> keys,
        Revisions revisions,
        boolean withPrevious,
        boolean withValues,
        Limits limits) {
    /// The part of the history that is read. No number is negative.
    ///
    /// @param from the oldest revision; 0 for the one after the compact revision
    /// @param to the newest revision; 0 for the current one
    /// @param start the first position to look at; null for the first page
    public record Revisions(
            long from, long to, boolean newestFirst, @Nullable EventPosition start) {}

    /// The event that reaches one of these limits is the last of its page.
    ///
    /// @param count changes in the page
    /// @param bytes their keys and values
    /// @param scanned events that are looked at
    public record Limits(long count, long bytes, long scanned) {}

    public ChangeQuery {
        keys = List.copyOf(keys);
    }
}
