package io.leme.gateway.storage.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A watch with a small buffer, for a feed that serves only this watch and waits for its reader.
/// Buffered signals are delivered before the watch fails.
///
/// Threads: one feed and one reader; any thread may end the watch.
public final class BufferedWatch extends TimedWatch {
    private static final int MAX_SIGNALS = 1024;
    private static final int MAX_BYTES = 256 << 10;

    private final SelectionPredicate selection;
    private final BiFunction<ObjectNode, String, String> fields;
    private final Queue<WatchSignal> buffer = new ArrayDeque<>();
    private long bytes;
    private long revision;

    private BufferedWatch(
            WatchQuery query,
            BiFunction<ObjectNode, String, String> fields,
            long after,
            LongSupplier nanoTime) {
        super(query, nanoTime);
        this.selection = query.selection();
        this.fields = fields;
        this.revision = after;
    }

    /// @param query selection and lifetime of the watch
    /// @param fields reader of selectable fields
    /// @param state delivered first, as ADDED; already filtered
    /// @param after revision after which the feed begins
    public static BufferedWatch open(
            WatchQuery query,
            BiFunction<ObjectNode, String, String> fields,
            List<ApiObject> state,
            long after,
            LongSupplier nanoTime) {
        var watch = new BufferedWatch(query, fields, after, nanoTime);
        state.forEach(
                each -> watch.add(new WatchSignal.Changed(WatchSignal.ChangeType.ADDED, each)));
        if (query.start() instanceof WatchQuery.Start.WithState start && start.endBookmark()) {
            watch.add(new WatchSignal.Bookmark(after, true));
        }
        return watch;
    }

    /// Delivers all changes of a revision at once, after waiting for room for the first.
    public void put(List<ObjectChange> changes) throws InterruptedException {
        lock.lock();
        try {
            if (awaitRoom()) {
                for (ObjectChange change : changes) {
                    revision = Math.max(revision, change.revision());
                    change.signalFor(selection, fields).ifPresent(this::add);
                }
                notifyReader();
            }
        } finally {
            lock.unlock();
        }
    }

    /// Records that all changes up to this revision have been delivered, and sends a bookmark at
    /// once if the client requested bookmarks.
    public void putProgress(long reached) throws InterruptedException {
        lock.lock();
        try {
            if (awaitRoom() && reached >= revision) {
                revision = reached;
                if (bookmarks) {
                    add(new WatchSignal.Bookmark(reached, false));
                    notifyReader();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /// @return false if the watch has ended
    private boolean awaitRoom() throws InterruptedException {
        while (!isEnded() && (buffer.size() >= MAX_SIGNALS || bytes >= MAX_BYTES)) {
            changed.await();
        }
        return !isEnded();
    }

    private void add(WatchSignal signal) {
        buffer.add(signal);
        bytes += bytes(signal);
    }

    @Override
    @Nullable WatchSignal take() {
        WatchSignal first = buffer.poll();
        if (first != null) {
            bytes -= bytes(first);
            changed.signalAll();
        }
        return first;
    }

    @Override
    boolean isResumable() {
        return buffer.isEmpty();
    }

    @Override
    long deliveredRevision() {
        return revision;
    }

    @Override
    void discard() {
        buffer.clear();
    }

    private static long bytes(WatchSignal signal) {
        return signal instanceof WatchSignal.Changed change ? change.object().jsonLength() : 0;
    }
}
