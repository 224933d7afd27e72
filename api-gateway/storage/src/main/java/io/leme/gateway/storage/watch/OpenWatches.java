package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchQuery;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.workqueue.WorkGate;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The open watches of one cached type. A change is offered only to those that [WatchIndex] finds.
///
/// Threads: the cache makes one call at a time. A watch removes itself when it ends, on any thread.
public final class OpenWatches {
    /// This many edges of the index take about as much memory as a watch.
    private static final int EDGES_PER_WATCH = 16;

    private final WatchedType source;
    private final ChangeHistory history;
    private final IntConsumer count;

    private final WatchIndex index;

    /// @param count receives the weight of each watch that opens, and its negative when it ends.
    ///   The weight is 1 unless the watch selects by large sets.
    public OpenWatches(WatchedType source, IntConsumer count) {
        this.source = source;
        this.history = source.history();
        this.count = count;
        this.index = new WatchIndex(source.type().fields());
    }

    /// @param state delivered first, as ADDED; null to read it in pages
    /// @param after revision of `state`, or the one that the client has
    public CursorWatch open(WatchQuery query, @Nullable List<ApiObject> state, long after) {
        var watch = new CursorWatch(source, query, state, after);
        SelectionPredicate selection = query.selection();
        int weight = 1 + index.add(watch, selection) / EDGES_PER_WATCH;
        count.accept(weight);
        watch.onEnd(() -> {
            index.remove(watch, selection);
            count.accept(-weight);
        });
        if (WorkGate.currentEpoch()
                .filter(epoch -> epoch.isOver() || after < epoch.firstRevision())
                .isPresent()) {
            watch.fail(afterReset());
        }
        return watch;
    }

    /// Adds all changes of a revision to the history, and offers them to the watches.
    public void publish(List<ObjectChange> changes, long nanos) {
        ChangeHistory.Entry entry = history.append(changes, nanos);
        for (ObjectChange change : changes) {
            index.forEachCandidate(change, watch -> watch.offer(entry, change));
        }
        advance(entry.revision());
    }

    /// Records that the type has no further change up to a revision. No watch is visited.
    public void advance(long reached) {
        history.advance(Math.max(reached, history.revision()));
    }

    /// Goes on at a later revision. The watches read the changes up to it from the store.
    public void skipTo(long reached) {
        long after = history.revision();
        if (reached > after) {
            history.skipTo(reached);
            forEach(watch -> watch.offerGap(after, reached));
            advance(reached);
        }
    }

    /// Begins at the revision of the first list. Watches from before it read their changes from the
    /// store.
    public void beginAt(long reached) {
        history.skipTo(reached);
        advance(reached);
    }

    /// Restarts at a revision. The watches end with 410, so that their clients list again.
    public void restartAt(long reached) {
        ApiStatus expired = ApiErrors.tooOldResourceVersion(history.revision(), reached).status();
        forEach(watch -> watch.fail(expired));
        history.restartAt(reached);
    }

    /// Ends the watches of clients with 410, so that they list again. Informers of this process go
    /// on, and get the restored objects as changes.
    public void expireForReset() {
        ApiStatus expired = afterReset();
        forEach(watch -> {
            if (watch.endsAtReset()) {
                watch.fail(expired);
            }
        });
    }

    private static ApiStatus afterReset() {
        return ApiErrors.expired("too old resource version: the cluster was reset").status();
    }

    /// Whether the informers of this process have dealt with all changes so far.
    public boolean areInformersDrained() {
        return index.all().allMatch(watch -> watch.endsAtReset() || watch.isDrained());
    }

    /// Ends all watches.
    public void close() {
        forEach(CursorWatch::close);
    }

    private void forEach(Consumer<CursorWatch> action) {
        index.all().forEach(action);
    }
}
