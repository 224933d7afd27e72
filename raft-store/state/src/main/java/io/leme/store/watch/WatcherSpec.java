package io.leme.store.watch;

/// A request to create a watcher. With an `id` of 0 the server chooses one; a `startRevision` of 0
/// means the next revision.
public record WatcherSpec(
        long id,
        EventSelection selection,
        long startRevision,
        boolean progressNotify,
        boolean fragment) {}
