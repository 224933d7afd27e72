package io.leme.client.history;

import io.leme.client.kv.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks for one page of the changes of some keys.
///
/// The changes of one single key cost only what they return. For any other query the store looks at
/// all changes between the revisions.
///
/// ```java
/// ChangesQuery.of(KeyRange.single(key)).newestFirst().withPrevious().limit(20);
/// ```
///
/// @param ranges from 1 to 1,024, which may overlap
/// @param revisions which revisions, in which order
/// @param previous whether changes have the version that they replaced
/// @param values false to leave out all values
public record ChangesQuery(
        List<KeyRange> ranges,
        Revisions revisions,
        boolean previous,
        boolean values,
        PageLimits limits) {
    /// The part of the history that is read.
    ///
    /// @param from the oldest revision. 0 is the one after the compact revision; any other at or
    ///   before the compact revision fails as compacted.
    /// @param to the newest revision. 0 is the newest of the store; a later one fails.
    /// @param start the first position to look at; null for the first page
    public record Revisions(long from, long to, boolean newestFirst, @Nullable Position start) {}

    public ChangesQuery {
        ranges = List.copyOf(ranges);
    }

    /// All kept changes of these keys, oldest first, with their values.
    public static ChangesQuery of(List<KeyRange> ranges) {
        return new ChangesQuery(
                ranges, new Revisions(0, 0, false, null), false, true, PageLimits.STANDARD);
    }

    public static ChangesQuery of(KeyRange keys) {
        return of(List.of(keys));
    }

    /// Both revisions are included; 0 leaves that end open.
    public ChangesQuery between(long from, long to) {
        return with(new Revisions(from, to, revisions.newestFirst(), revisions.start()));
    }

    public ChangesQuery newestFirst() {
        return with(new Revisions(revisions.from(), revisions.to(), true, revisions.start()));
    }

    /// The page that begins at this position, which is included.
    public ChangesQuery startingAt(@Nullable Position start) {
        return with(
                new Revisions(revisions.from(), revisions.to(), revisions.newestFirst(), start));
    }

    public ChangesQuery withPrevious() {
        return new ChangesQuery(ranges, revisions, true, values, limits);
    }

    public ChangesQuery keysOnly() {
        return new ChangesQuery(ranges, revisions, previous, false, limits);
    }

    public ChangesQuery limit(long count) {
        return limits(new PageLimits(count, limits.bytes(), limits.scanned()));
    }

    public ChangesQuery limits(PageLimits other) {
        return new ChangesQuery(ranges, revisions, previous, values, other);
    }

    private ChangesQuery with(Revisions other) {
        return new ChangesQuery(ranges, other, previous, values, limits);
    }
}
