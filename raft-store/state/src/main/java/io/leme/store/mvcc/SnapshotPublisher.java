package io.leme.store.mvcc;

import io.leme.store.base.KeyInterval;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.mvcc.range.KeyCounter;
import io.leme.store.mvcc.range.KeyHistogram;
import io.leme.store.mvcc.range.RecentPages;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Snapshot;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Publishes snapshots of the state, and opens views of the latest one.
///
/// Threads: one publishes, any may open views. While the state is being replaced there is no
/// snapshot; readers then wait for the next one, which takes as long as opening a database.
public final class SnapshotPublisher implements ReadViewSource {
    private final LongAdder openedViews = new LongAdder();
    private final LongAdder closedViews = new LongAdder();
    private final Set<HistoryHold> holds = ConcurrentHashMap.newKeySet();
    private volatile @Nullable RefCountedSnapshot latest;

    /// Shared by all snapshots of the same state.
    private volatile AtomicBoolean withdrawn = new AtomicBoolean();

    private volatile RecentPages pages = new RecentPages();

    private boolean isClosed;

    /// Publishes a state: views that are opened from now on show it. Takes ownership of `snapshot`.
    /// `counter` must hold the counts of its keys.
    public void publish(Snapshot snapshot, StatePosition position, KeyCounter counter) {
        RefCountedSnapshot before = latest;
        if (before != null
                && before.snapshot().position().compactRevision() != position.compactRevision()) {
            holds.forEach(HistoryHold::pinLatest);
        }
        KeyHistogram histogram = counter.histogram();
        pages.publishing(position, histogram);
        replaceLatest(
                new RefCountedSnapshot(
                        new KeySpaceSnapshot(snapshot, position, histogram, pages, withdrawn)));
    }

    /// Publishes the latest state again from a newer snapshot with the same content. Must not be
    /// called while another state is published.
    public void refresh(Snapshot snapshot) {
        RefCountedSnapshot current = latest;
        if (current == null) {
            snapshot.close();
        } else {
            replaceLatest(new RefCountedSnapshot(current.snapshot().withSnapshot(snapshot)));
        }
    }

    /// Releases the latest snapshot, so that its storage can be closed as soon as its readers are
    /// done. Long reads are cancelled with STOPPED.
    public void withdraw() {
        replaceLatest(null);
        holds.forEach(HistoryHold::close);
        pages = new RecentPages();
        withdrawn.set(true);
        withdrawn = new AtomicBoolean();
    }

    /// Withdraws the state for good: views can no longer be opened.
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        withdraw();
    }

    private void replaceLatest(@Nullable RefCountedSnapshot next) {
        RefCountedSnapshot previous;
        synchronized (this) {
            previous = latest;
            latest = next;
            notifyAll();
        }
        if (previous != null) {
            previous.release();
        }
    }

    @Override
    public ReadView open() {
        while (true) {
            RefCountedSnapshot current = latest;
            if (current == null) {
                awaitSnapshot();
            } else if (current.retain()) {
                openedViews.increment();
                return new OpenReadView(current, closedViews);
            }
        }
    }

    /// Whether an interval is known to have a few thousand keys at most. Never waits.
    public boolean isNarrow(KeyInterval keys) {
        RefCountedSnapshot current = latest;
        return current != null && current.snapshot().isNarrow(keys);
    }

    /// Begins a hold, which the caller closes. It also ends when the state is withdrawn.
    public HistoryHold hold() {
        var hold = new HistoryHold(this);
        holds.add(hold);
        return hold;
    }

    void released(HistoryHold hold) {
        holds.remove(hold);
    }

    /// Approximate number of open views.
    public long openViews() {
        long closed = closedViews.sum();
        return openedViews.sum() - closed;
    }

    private synchronized void awaitSnapshot() {
        while (latest == null) {
            // The next state comes when all views are closed, and a waiting task may hold one.
            if (isClosed || (openViews() > 0 && FairExecutor.isHoldingUpOthers())) {
                throw new StoreErrorException(StoreError.STOPPED);
            }
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StoreErrorException(StoreError.STOPPED);
            }
        }
    }
}
