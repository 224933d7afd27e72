package io.leme.store.watch;

/// A message for a stream. `revision` is that of the response header.
public sealed interface WatchMessage {
    /// The watch id of responses that belong to no watcher.
    long NO_WATCHER = -1;

    long watchId();

    long revision();

    record Created(long watchId, long revision) implements WatchMessage {}

    /// The watcher was not created.
    record Refused(String reason, long revision) implements WatchMessage {
        @Override
        public long watchId() {
            return NO_WATCHER;
        }
    }

    /// The client has canceled the watcher.
    record Canceled(long watchId, long revision) implements WatchMessage {}

    /// Events that the watcher still needed were removed by a compaction.
    record Compacted(long watchId, long compactRevision) implements WatchMessage {
        @Override
        public long revision() {
            return 0;
        }
    }

    /// `moreOfRevision` tells that more events of the last revision follow in the next message
    /// (etcd: `fragment`).
    record Events(long watchId, long revision, EventBatch batch, boolean moreOfRevision)
            implements WatchMessage {}

    /// All events up to `revision` were sent: to one watcher, or, with [#NO_WATCHER], to all
    /// watchers of the stream.
    record Progress(long watchId, long revision) implements WatchMessage {}
}
