package io.leme.gateway.cache;

import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a watch of the store in whole revisions. One revision changes many objects when a lease
/// with several keys expires, or when a range of keys is deleted.
///
/// Relies on the watch to buffer all changes of a revision at once. Used by one thread.
final class WatchRevisions {
    private final ObjectWatch watch;

    /// The signal that has followed the last revision, if it was read already.
    private @Nullable WatchSignal following;

    WatchRevisions(ObjectWatch watch) {
        this.watch = watch;
    }

    /// Waits for the next signal. A change has to be passed to [#revisionOf].
    WatchSignal next() throws InterruptedException {
        WatchSignal signal = following;
        following = null;
        return signal == null ? watch.next() : signal;
    }

    /// Returns `first` and the other changes of its revision, without waiting.
    List<WatchSignal.Changed> revisionOf(WatchSignal.Changed first) {
        List<WatchSignal.Changed> changes = new ArrayList<>(1);
        long revision = first.object().resourceVersion();
        following = first;
        while (following instanceof WatchSignal.Changed change
                && change.object().resourceVersion() == revision) {
            changes.add(change);
            following = watch.poll();
        }
        return changes;
    }
}
