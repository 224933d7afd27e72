package io.leme.client.watch;

import io.leme.client.error.StoreException;

/// Receives the events of a watcher. Calls are made one at a time, in order, on the client's
/// executor. A listener may block; the package documentation describes the effect of slow
/// listeners. An exception ends the watcher with [#onError].
public interface WatchListener {
    /// New events.
    void onEvents(WatchBatch batch);

    /// All events up to this revision have been delivered.
    default void onProgress(long revision) {}

    /// Revisions that the watcher still needed have been compacted, and the watcher has ended. Read
    /// the keys again, and start a new watcher from there.
    ///
    /// @param compactRevision the first revision from which a watcher can still start
    void onCompacted(long compactRevision);

    /// The store refused the watcher, or the client can't continue, and the watcher has ended.
    /// Broken connections are not errors.
    void onError(StoreException error);

    /// The connection broke. The watcher resumes by itself.
    default void onDisconnected(StoreException cause) {}

    /// The watcher has resumed after [#onDisconnected].
    default void onResumed() {}

    /// The watcher has ended, for whatever reason. This is the last call.
    default void onClosed() {}
}
