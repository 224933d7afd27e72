package io.leme.store.watch;

/// A request to create a watcher. With an `id` of 0 the server chooses one; a `startRevision` of 0
/// means the next revision.
///
/// @param firstRevision the watcher ends as compacted if it starts before this
/// @param firstShown the watcher ends as compacted if it has an event before this
public record WatcherSpec(
        long id,
        EventSelection selection,
        long startRevision,
        boolean progressNotify,
        boolean fragment,
        long firstRevision,
        long firstShown) {
    public WatcherSpec(
            long id,
            EventSelection selection,
            long startRevision,
            boolean progressNotify,
            boolean fragment) {
        this(id, selection, startRevision, progressNotify, fragment, 0, 0);
    }
}
