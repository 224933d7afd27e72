package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.workqueue.WorkGate;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A watch of a cached type. It has no buffer, only a position in the history, so its reader may be
/// arbitrarily slow. Where the history has a gap, it asks [CatchUp] to fill it.
///
/// It is *offered* the revisions that have an event for it. Once it has read the last of them, it
/// is as far as the cache without looking at any other.
///
/// Threads: one reader; the thread of the cache offers, and that of [CatchUp] supplies. None of
/// them waits for anything but the lock.
public final class CursorWatch extends TimedWatch {
    /// How many objects and revisions one call examines, because it may run on an event loop.
    private static final int MAX_STEPS = 1024;

    private final WatchedType source;
    private final SelectionPredicate selection;
    private final boolean endBookmark;

    /// Whether a request or a key of a queue has opened it, and not an informer of this process.
    private final boolean endsAtReset = WorkGate.currentEpoch().isPresent();

    private @Nullable InitialState state;

    /// The unread changes of the revision in hand, which is at most `position`.
    private Iterator<ObjectChange> inHand = Collections.emptyIterator();

    /// All events up to this revision are delivered or in hand.
    private long position;

    /// There is no event after this revision so far.
    private long offered;

    private boolean awaitsStore;

    CursorWatch(
            WatchedType source, WatchQuery query, @Nullable List<ApiObject> snapshot, long after) {
        super(query, source.nanoTime());
        this.source = source;
        this.selection = query.selection();
        this.endBookmark =
                query.start() instanceof WatchQuery.Start.WithState start && start.endBookmark();
        this.state =
                snapshot != null && snapshot.isEmpty() && !endBookmark
                        ? null
                        : new InitialState(query.stateSelection(), snapshot, after);
        this.position = after;
        this.offered = source.history().last();
    }

    /// Whether the watch still refers to the objects of the cache with which it began.
    public boolean holdsSnapshot() {
        lock.lock();
        try {
            return state != null && state.holdsSnapshot();
        } finally {
            lock.unlock();
        }
    }

    /// Releases those objects. The watch reads the rest of them from the store.
    public void releaseSnapshot() {
        withState(InitialState::releaseSnapshot);
    }

    boolean endsAtReset() {
        return endsAtReset;
    }

    /// Whether the reader has dealt with all events so far, and waits for the next.
    boolean isDrained() {
        lock.lock();
        try {
            return isEnded() || (lock.hasWaiters(changed) && !awaitsStore);
        } finally {
            lock.unlock();
        }
    }

    /// Tells the watch of a change, which is in the history as a part of `entry`.
    void offer(ChangeHistory.Entry entry, ObjectChange change) {
        if (change.typeFor(selection, source.type().fields()) == null) {
            return;
        }
        lock.lock();
        try {
            if (position >= offered && position < entry.revision() && !isEnded()) {
                // A reader that keeps up gets its events however short the history is.
                if (inHand.hasNext()) {
                    position = entry.revision() - 1;
                } else {
                    takeInHand(entry);
                }
            }
            offered = entry.revision();
            notifyReader();
        } finally {
            lock.unlock();
        }
    }

    /// Tells the watch that the cache has missed the changes between two revisions.
    void offerGap(long after, long reached) {
        locked(() -> {
            if (position >= offered) {
                position = Math.max(position, after);
            }
            offered = reached;
            notifyReader();
        });
    }

    @Override
    @Nullable WatchSignal take() {
        for (int step = 0; step < MAX_STEPS; step++) {
            if (isEnded()) {
                discard();
                return null;
            }
            if (awaitsStore || isCaughtUp()) {
                return null;
            }
            WatchSignal next = state == null ? stepInHistory() : stepInState(state);
            if (next != null) {
                return next;
            }
        }
        yieldTurn();
        return null;
    }

    private @Nullable WatchSignal stepInState(InitialState initial) {
        ApiObject object = initial.take();
        if (object != null) {
            return initial.selection().matches(object, source.type().fields())
                    ? new WatchSignal.Changed(WatchSignal.ChangeType.ADDED, object)
                    : null;
        }
        if (initial.isComplete()) {
            state = null;
            return endBookmark ? new WatchSignal.Bookmark(initial.revision(), true) : null;
        }
        awaitsStore = true;
        source.catchUp().readState(source, initial.nextPage(source), this);
        return null;
    }

    private @Nullable WatchSignal stepInHistory() {
        if (!inHand.hasNext()) {
            findNextRevision();
        }
        if (!inHand.hasNext()) {
            return null;
        }
        ObjectChange change = inHand.next();
        if (!inHand.hasNext()) {
            // An exhausted iterator still refers to its changes.
            inHand = Collections.emptyIterator();
        }
        return change.signalFor(selection, source.type().fields()).orElse(null);
    }

    private void findNextRevision() {
        ChangeHistory history = source.history();
        ChangeHistory.Entry next = history.after(position);
        if (next != null) {
            takeInHand(next);
        } else if (history.isExpired(position)) {
            end(ApiErrors.tooOldResourceVersion(position, history.start()).status());
        } else {
            awaitsStore = true;
            source.catchUp().readChanges(source, position, offered, this);
        }
    }

    private void takeInHand(ChangeHistory.Entry entry) {
        inHand = entry.changes().iterator();
        position = entry.revision();
    }

    /// Takes the page of the initial state that was asked for.
    ///
    /// @return what releases it
    Runnable accept(InitialState.Page page) {
        lock.lock();
        try {
            int number = state == null ? 0 : state.accept(page);
            return () -> withState(initial -> initial.releasePage(number));
        } finally {
            lock.unlock();
        }
    }

    private void withState(Consumer<InitialState> action) {
        locked(() -> {
            if (state != null) {
                action.accept(state);
            }
        });
    }

    /// The store has been read, or is worth another try.
    void resume() {
        locked(() -> {
            awaitsStore = false;
            notifyReader();
        });
    }

    @Override
    boolean isResumable() {
        return state == null && !inHand.hasNext();
    }

    @Override
    boolean isCaughtUp() {
        return isResumable() && position >= offered;
    }

    @Override
    long deliveredRevision() {
        return position < offered ? position : Math.max(position, source.history().revision());
    }

    @Override
    void discard() {
        state = null;
        inHand = Collections.emptyIterator();
    }
}
