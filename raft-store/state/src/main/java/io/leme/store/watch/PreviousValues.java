package io.leme.store.watch;

import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.RevisionEvents;

/// Large previous values are read only while a watcher wants them. The first such watcher may still
/// get revisions that were applied just before it came.
final class PreviousValues {
    private PreviousValues() {}

    /// The same events, read again if they lack previous values. As in etcd, they go without those
    /// that are compacted by now.
    static RevisionEvents addedTo(RevisionEvents events, ReadViewSource views) {
        if (!events.lacksPrevious()) {
            return events;
        }
        long revision = events.revision();
        try (ReadView view = views.open()) {
            return revision <= view.compactRevision()
                    ? events
                    : view.history(_ -> true, revision, revision, 1, true).revisions().getFirst();
        }
    }
}
