package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.status.ApiStatus;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The base class of watches: a lifetime, periodic bookmarks, and a reader that waits or polls.
///
/// Threads: one reader; any thread may end the watch. The lock also guards the state of subclasses,
/// whose abstract methods are called with it.
public abstract sealed class TimedWatch implements ObjectWatch permits BufferedWatch, CursorWatch {
    private static final Duration BOOKMARK_EVERY = Duration.ofSeconds(60);
    private static final Duration LAST_BOOKMARK_BEFORE_END = Duration.ofSeconds(2);

    /// How often a reader looks whether the watch has become [#isResumable].
    private static final Duration RECHECK_EVERY = Duration.ofSeconds(1);

    final ReentrantLock lock = new ReentrantLock();
    final Condition changed = lock.newCondition();
    final boolean bookmarks;

    private final LongSupplier nanoTime;
    private long endNanos;
    private boolean draining;
    private long bookmarkNanos;
    private boolean lastBookmarkSent;

    /// Written under the lock; also read without it, as a quick check.
    private volatile boolean ended;

    private @Nullable ApiStatus failure;
    private Runnable onEnd = () -> {};
    private Runnable ready = () -> {};
    private boolean lastPollEmpty;
    private boolean yielded;

    TimedWatch(WatchQuery query, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        this.bookmarks = query.bookmarks();
        this.endNanos = now + query.lifetime().toNanos();
        this.bookmarkNanos = now + BOOKMARK_EVERY.toNanos();
    }

    /// The next available signal; never waits.
    abstract @Nullable WatchSignal take();

    /// Whether the reader has the whole initial state and all events up to [#deliveredRevision].
    abstract boolean isResumable();

    /// Whether the reader has all events so far.
    boolean isCaughtUp() {
        return isResumable();
    }

    abstract long deliveredRevision();

    /// Discards the unread signals.
    abstract void discard();

    /// Runs `action` once when the watch ends, or at once if it has ended.
    public void onEnd(Runnable action) {
        locked(() -> onEnd = action);
    }

    /// Ends the watch with an error.
    public void fail(ApiStatus status) {
        locked(() -> end(status));
    }

    @Override
    public void drain(Duration delay) {
        locked(() -> {
            draining = true;
            endNanos = nanoTime.getAsLong() + delay.toNanos();
            notifyReader();
        });
    }

    private boolean mayEnd() {
        return draining ? isCaughtUp() : isResumable();
    }

    @Override
    public void close() {
        locked(() -> {
            discard();
            end(null);
        });
    }

    @Override
    public WatchSignal next() throws InterruptedException {
        while (true) {
            lock.lock();
            try {
                WatchSignal due = due();
                if (due != null) {
                    return due;
                }
                if (!yielded) {
                    var _ = changed.awaitNanos(nanosToNext());
                }
            } finally {
                unlock();
            }
        }
    }

    @Override
    public @Nullable WatchSignal poll() {
        lock.lock();
        try {
            WatchSignal due = due();
            lastPollEmpty = due == null;
            if (yielded) {
                notifyReader();
            }
            return due;
        } finally {
            unlock();
        }
    }

    @Override
    public boolean whenReady(Runnable action) {
        locked(() -> ready = action);
        return true;
    }

    @Override
    public long nanosToNext() {
        lock.lock();
        try {
            return mayEnd()
                    ? Math.min(endNanos, nextBookmarkNanos()) - nanoTime.getAsLong()
                    : RECHECK_EVERY.toNanos();
        } finally {
            lock.unlock();
        }
    }

    final boolean isEnded() {
        return ended;
    }

    /// Tells the reader that [#take] has more to do, although it returns nothing this time.
    final void yieldTurn() {
        yielded = true;
    }

    final void notifyReader() {
        changed.signalAll();
        if (lastPollEmpty) {
            lastPollEmpty = false;
            ready.run();
        }
    }

    final void end(@Nullable ApiStatus error) {
        if (!ended) {
            ended = true;
            failure = error;
            notifyReader();
        }
    }

    final void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            unlock();
        }
    }

    /// Runs the action of an ended watch without the lock, because it may wait for a thread that
    /// delivers a change.
    private void unlock() {
        Runnable action = () -> {};
        if (ended) {
            action = onEnd;
            onEnd = () -> {};
        }
        lock.unlock();
        action.run();
    }

    private @Nullable WatchSignal due() {
        yielded = false;
        long now = nanoTime.getAsLong();
        if (now - endNanos >= 0 && mayEnd()) {
            end(null);
        }
        WatchSignal next = take();
        if (next != null) {
            return next;
        }
        if (ended) {
            ApiStatus error = failure;
            failure = null;
            return error == null ? new WatchSignal.Ended() : new WatchSignal.Failed(error);
        }
        return bookmarks && now - nextBookmarkNanos() >= 0 && isResumable() ? bookmark(now) : null;
    }

    private WatchSignal bookmark(long now) {
        lastBookmarkSent = now - lastBookmarkNanos() >= 0;
        bookmarkNanos = now + BOOKMARK_EVERY.toNanos();
        return new WatchSignal.Bookmark(deliveredRevision(), false);
    }

    private long nextBookmarkNanos() {
        if (!bookmarks) {
            return endNanos;
        }
        return lastBookmarkSent || bookmarkNanos - lastBookmarkNanos() < 0
                ? bookmarkNanos
                : lastBookmarkNanos();
    }

    private long lastBookmarkNanos() {
        return endNanos - LAST_BOOKMARK_BEFORE_END.toNanos();
    }
}
