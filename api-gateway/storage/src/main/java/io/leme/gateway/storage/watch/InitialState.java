package io.leme.gateway.storage.watch;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The objects with which a watch begins, all at one revision and in the order of their keys.
///
/// They come from a *snapshot* of the cache. After it was released, and for a type that has none,
/// they come in *pages* from the store. A page can be released too, and is then read again from the
/// object after the last one that was taken.
///
/// Not thread-safe.
final class InitialState {
    private static final int PAGE_OBJECTS = 100;

    private final SelectionPredicate selection;
    private final long revision;
    private @Nullable List<ApiObject> snapshot;
    private int takenCount;
    private @Nullable NamespacedName taken;

    private final Queue<ApiObject> page = new ArrayDeque<>(0);
    private int pageNumber;
    private boolean lastPage;

    /// @param last whether no object follows
    record Page(List<ApiObject> objects, boolean last) {}

    InitialState(SelectionPredicate selection, @Nullable List<ApiObject> snapshot, long revision) {
        this.selection = selection;
        this.snapshot = snapshot;
        this.revision = revision;
    }

    SelectionPredicate selection() {
        return selection;
    }

    long revision() {
        return revision;
    }

    /// The next object, which may be outside of the selection; null if none is at hand.
    @Nullable ApiObject take() {
        ApiObject next = page.poll();
        if (next == null && snapshot != null && takenCount < snapshot.size()) {
            next = snapshot.get(takenCount);
        }
        if (next == null) {
            return null;
        }
        takenCount++;
        taken = next.name();
        return next;
    }

    boolean isComplete() {
        return snapshot == null ? lastPage && page.isEmpty() : takenCount == snapshot.size();
    }

    boolean holdsSnapshot() {
        return snapshot != null;
    }

    void releaseSnapshot() {
        lastPage |= isComplete();
        snapshot = null;
    }

    /// The read of the next page, for another thread.
    Supplier<Page> nextPage(WatchedType source) {
        var query =
                new ListQuery(
                        selection,
                        new ReadVersion.Exact(revision),
                        PAGE_OBJECTS,
                        taken == null ? "" : selection.tokenAfter(taken, revision));
        return () -> {
            ObjectPage read = source.statePages().apply(query);
            return new Page(read.items(), read.continueToken().isEmpty());
        };
    }

    /// @return the number of the page
    int accept(Page next) {
        page.addAll(next.objects);
        lastPage = next.last;
        return ++pageNumber;
    }

    void releasePage(int number) {
        if (number == pageNumber && !page.isEmpty()) {
            page.clear();
            lastPage = false;
        }
    }
}
