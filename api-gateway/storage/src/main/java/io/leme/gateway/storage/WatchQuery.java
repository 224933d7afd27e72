package io.leme.gateway.storage;

import java.time.Duration;

/// The parameters of a watch.
///
/// @param selection objects to watch
/// @param start position to start from
/// @param bookmarks whether to send bookmarks
/// @param lifetime time after which the watch ends without an error
public record WatchQuery(
        SelectionPredicate selection, Start start, boolean bookmarks, Duration lifetime) {
    /// Effectively unlimited.
    private static final Duration FOREVER = Duration.ofDays(36_500);

    /// All changes after a revision, also those to values that can't be read, with bookmarks.
    public static WatchQuery everythingAfter(long revision) {
        return new WatchQuery(
                SelectionPredicate.EVERYTHING.with(OnUnreadable.REPORT),
                new Start.After(revision),
                true,
                FOREVER);
    }

    /// The objects of the initial state. A watch that does not mark the end of that state never
    /// claims that it is complete, so it begins without the objects that can't be read.
    public SelectionPredicate stateSelection() {
        boolean complete = start instanceof Start.WithState state && state.endBookmark();
        return complete || selection.onUnreadable() != OnUnreadable.FAIL
                ? selection
                : selection.with(OnUnreadable.SKIP);
    }

    /// The list that reads the initial state.
    public ListQuery stateQuery(ReadVersion version) {
        return new ListQuery(stateSelection(), version, 0, "");
    }

    /// The start position of a watch.
    public sealed interface Start {
        /// Only changes after this revision.
        record After(long revision) implements Start {}

        /// The current state as ADDED events, at least as fresh as `version` requires, then all
        /// changes. With `endBookmark`, a bookmark marks the end of the current state.
        record WithState(ReadVersion version, boolean endBookmark) implements Start {}

        /// Only changes from now on.
        record Now() implements Start {}
    }
}
