package io.leme.gateway.cache;

import io.leme.gateway.cache.objects.ObjectSet;
import io.leme.gateway.cache.objects.ObjectSnapshot;
import io.leme.gateway.storage.ObjectReference;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.watch.ObjectChange;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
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

    private final UnreadableObjects unreadable;
    private final PageSnapshots pages;

    private volatile ObjectSet objects;

    CachedObjects(StoredType type, MemoryBudget budget) {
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

        void add(ApiObject object) {
            listed.put(object.textOnly());
            if (object.readError() != null) {
                placeholders.add(object);
            }
        }

        long bytes() {
            return listed.bytes();
        }

        void commit() {
            unused = objects;
            objects = listed;
            unreadable.replaceBy(placeholders);
            pages.clear();
        }

        @Override
        public void close() {

            unused.drop();
        }
    }

    Replacement replacement() {
        return new Replacement();
    }

    /// @return null for the deletion of an object that is not there
    @Nullable ObjectChange apply(WatchSignal.Changed signal) {
        NamespacedName name = signal.object().name();
        ApiObject before = objects.find(name);
        ApiObject after = null;
        if (signal.type() != WatchSignal.ChangeType.DELETED) {
            after = signal.object().withLastReadable(before).textOnly();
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

    /// @return a placeholder if the object can't be read
    Optional<ApiObject> find(NamespacedName name) {
        return Optional.ofNullable(objects.find(name));
    }

    /// The objects that a selection matches now. They are filtered when the supplier is called,
    /// which needs no lock.
    Supplier<List<ApiObject>> select(SelectionPredicate selection) {
        List<ApiObject> scope = scope(selection);
        if (!selection.isWholeScope() || !unreadable.isEmpty()) {
            return () -> matching(scope, selection, 0);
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
    List<ApiObject> matching(List<ApiObject> scope, SelectionPredicate selection, long limit) {
        var slice = new TimeSlice();
        List<ApiObject> selected = new ArrayList<>();
        for (ApiObject object : scope) {
            slice.check();
            if (selection.matches(object, type.fields())) {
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

    boolean mayHave(ObjectReference reference) {
        return objects.mayHave(reference);
    }

    Map<String, Long> usage() {
        return objects.usage();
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
