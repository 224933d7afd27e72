package io.leme.store.mvcc;

import io.leme.store.command.Range;
import io.leme.store.command.Result;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.range.RangeQuery;
import java.util.ArrayList;
import java.util.List;

/// Keeps revisions readable for one caller although they are compacted while it waits. It pins no
/// storage until a compaction happens, and then keeps a view from just before that.
///
/// Threads: any.
public final class HistoryHold implements AutoCloseable {
    private static final int MAX_VIEWS = 64;

    private final SnapshotPublisher publisher;
    private final List<ReadView> views = new ArrayList<>();
    private boolean closed;

    HistoryHold(SnapshotPublisher publisher) {
        this.publisher = publisher;
    }

    /// Has to be called before a compaction is published.
    synchronized void pinLatest() {
        if (!closed && views.size() < MAX_VIEWS) {
            views.add(publisher.open());
        }
    }

    /// Reads the deferred ranges of a command that was applied during this hold.
    ///
    /// @throws StoreErrorException when the state was closed or replaced since, or the keys exceed
    ///   `limit`
    public Result complete(Result result, MemoryLimit limit) {
        return result.mapDeferredRanges(unread -> unread.completedBy(read(unread.range(), limit)));
    }

    private Result.Ranged read(Range range, MemoryLimit limit) {
        try (ReadView latest = publisher.open()) {
            ReadView view = viewOf(range.revision(), latest);
            return RangeQuery.collect(sink -> view.range(range, sink), limit);
        }
    }

    private synchronized ReadView viewOf(long revision, ReadView latest) {
        if (closed) {
            throw new StoreErrorException(StoreError.STOPPED);
        }
        return views.stream()
                .filter(view -> view.compactRevision() <= revision && revision <= view.revision())
                .findFirst()
                .orElse(latest);
    }

    @Override
    public synchronized void close() {
        closed = true;
        publisher.released(this);
        views.forEach(ReadView::close);
    }
}
