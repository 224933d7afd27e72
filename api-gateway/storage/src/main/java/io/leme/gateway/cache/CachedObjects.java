package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSet;
import io.leme.gateway.cache.objects.ObjectSnapshot;
import io.leme.gateway.cache.objects.StoredTexts;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The current objects of one type.
///
/// Threads: changes, [#select] and [#unreadable] are guarded by the lock of its [WatchCache]; the
/// rest needs no lock. Only the reflector changes which objects and versions there are.
final class CachedObjects {
    private final StoredType type;
    private final MemoryBudget budget;
    private final StoredTexts texts;
    private final UnreadableObjects unreadable;
    private final PageSnapshots pages;

    /// The states that the changes of the next revision replace.
    private final Map<NamespacedName, ApiObject> predecessors = new HashMap<>();

    private volatile ObjectSet objects;
    private volatile @Nullable ObjectSet filling;

    CachedObjects(StoredType type, MemoryBudget budget, StoredTexts texts) {
        this.texts = texts;
        this.type = type;
        this.budget = budget;
        this.unreadable = new UnreadableObjects(type.resource());
        this.pages = new PageSnapshots(budget);
        this.objects = new ObjectSet(type, budget);
    }

    /// The objects of a new list, which take the place of the present ones when it is complete.
    final class Replacement implements AutoCloseable {
        private final ObjectSet listed = new ObjectSet(type, budget);
        private final List<ApiObject> placeholders = new ArrayList<>();
        private ObjectSet unused = listed;

        private Replacement() {
            filling = listed;
        }

        void add(ApiObject object) {
            listed.put(object.textOnly());
            if (object.readError() != null) {
                placeholders.add(object);
            }
        }

        void commit() {
            unused = objects;
            objects = listed;
            unreadable.replaceBy(placeholders);
            pages.clear();
        }

        @Override
        public void close() {
            filling = null;
            unused.drop();
        }
    }

    Replacement replacement() {
        return new Replacement();
    }

    StoredTexts texts() {
        return texts;
    }

    /// Does the work for [#apply] that may wait or take long. A watch whose selection an object
    /// leaves gets its last state, so the text of a stub is read if that can happen.
    void prepare(List<WatchSignal.Changed> changes) {
        predecessors.clear();
        for (WatchSignal.Changed change : changes) {
            ApiObject next = change.object();
            boolean deleted = change.type() == WatchSignal.ChangeType.DELETED;
            if (!deleted) {
                var _ = objects.nodeOf(next);
            }
            ApiObject last = objects.find(next.name());
            if (last != null && !last.hasText() && (deleted || !isSelectedAlike(last, next))) {
                last =
                        texts.loadReplaced(
                                last.name(), last.resourceVersion(), next.resourceVersion() - 1);
            }
            if (last != null) {
                predecessors.put(next.name(), last);
            }
        }
    }

    /// Fields of custom objects count as different, because selectors see them with their defaults.
    private boolean isSelectedAlike(ApiObject last, ApiObject next) {
        return next.readError() == null
                && Arrays.equals(last.labelsJson(), next.labelsJson())
                && type.fieldLabels().get().stream()
                        .allMatch(label ->
                                type.definitionKey().isEmpty()
                                        && next.field(label, type.fields())
                                                .equals(last.knownField(label)));
    }

    /// @return null for the deletion of an object that is not there
    @Nullable ObjectChange apply(WatchSignal.Changed signal) {
        NamespacedName name = signal.object().name();
        ApiObject prepared = predecessors.remove(name);
        ApiObject before = prepared == null ? objects.find(name) : prepared;
        ApiObject after = null;
        if (signal.type() != WatchSignal.ChangeType.DELETED) {
            after = withLastReadableState(signal.object(), before).textOnly();
            objects.put(after);
        } else if (before == null) {
            return null;
        } else {
            objects.remove(name);
        }
        unreadable.update(name, after);
        pages.countReplaced(before == null ? 0 : before.heldBytes());
        return new ObjectChange(name, before, after, signal.object().resourceVersion());
    }

    /// Watches keep the last readable state of an object, and their next event has to follow from
    /// it.
    private static ApiObject withLastReadableState(ApiObject object, @Nullable ApiObject last) {
        ApiObject.ReadError error = object.readError();
        return error == null || last == null
                ? object
                : last.at(object.resourceVersion()).unreadable(error);
    }

    /// @return a placeholder if the object can't be read, or a stub
    Optional<ApiObject> find(NamespacedName name) {
        return Optional.ofNullable(objects.find(name));
    }

    /// The objects that a selection matches now, which may be stubs. They are filtered when the
    /// supplier is called, which needs no lock.
    Supplier<List<ApiObject>> select(SelectionPredicate selection, long revision) {
        List<ApiObject> scope = scope(selection);
        if (!selection.isWholeScope() || !unreadable.isEmpty()) {
            return () -> matching(scope, revision, selection, 0);
        }
        // A view of one namespace would keep the objects of all.
        return selection.namespace().isEmpty() ? () -> scope : () -> List.copyOf(scope);
    }

    /// A view of the objects that a selection may match now.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException StorageReadError if a list has to fail
    List<ApiObject> scope(SelectionPredicate selection) {
        unreadable.requireNoneIn(selection);
        return objects.candidates(selection).scope(selection, "");
    }

    /// @param limit 0 for all
    List<ApiObject> matching(
            List<ApiObject> scope, long revision, SelectionPredicate selection, long limit) {
        var slice = new TimeSlice();
        List<ApiObject> selected = new ArrayList<>();
        Iterator<ApiObject> readable =
                selection.hasReading() ? texts.onDemand(scope, revision) : null;
        for (ApiObject object : scope) {
            slice.check();
            if (selection.matches(readable == null ? object : readable.next(), type.fields())) {
                selected.add(object);
                if (selected.size() == limit) {
                    break;
                }
            }
        }
        return selected;
    }

    ObjectSnapshot all() {
        return objects.all();
    }

    PageSnapshots pages() {
        return pages;
    }

    /// Lets a state that the cache does not have share a base of the cache.
    ApiObject compact(ApiObject object) {
        ApiObject text = object.textOnly();
        objects.compact(text);
        return text;
    }

    /// Replaces a few objects by stubs, and returns the memory that this frees.
    long evict() {
        long freed = largerSet().evict(texts);
        pages.countReplaced(freed);
        return freed;
    }

    long evictableBytes() {
        return largerSet().evictableBytes();
    }

    private ObjectSet largerSet() {
        ObjectSet next = filling;
        ObjectSet present = objects;
        return next != null && next.evictableBytes() > present.evictableBytes() ? next : present;
    }

    UnreadableObjects unreadable() {
        return unreadable;
    }

    int size() {
        return objects.size();
    }

    /// The memory of the objects.
    long bytes() {
        return objects.bytes();
    }

    /// Removes the objects from the budget.
    void drop() {
        objects.drop();
        pages.clear();
    }
}
