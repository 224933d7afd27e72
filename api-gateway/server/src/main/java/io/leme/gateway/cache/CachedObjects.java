package io.leme.gateway.cache;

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
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The current objects of one type.
///
/// Threads: guarded by the lock of its [WatchCache], except where a method says otherwise.
final class CachedObjects {
    /// The memory of an object beside its text: its name, labels, and entries in maps and in the
    /// owner graph.
    private static final long OBJECT_BYTES = 600;

    private final StoredType type;
    private final MemoryBudget budget;
    private final TreeMap<String, ApiObject> objects = new TreeMap<>(NamespacedName::comparePaths);
    private final UnreadableObjects unreadable;
    private final AtomicLong bytes = new AtomicLong();

    CachedObjects(StoredType type, MemoryBudget budget) {
        this.type = type;
        this.budget = budget;
        this.unreadable = new UnreadableObjects(type.resource());
    }

    void replaceBy(List<ApiObject> all) {
        objects.clear();
        count(all.stream().mapToLong(CachedObjects::bytes).sum() - bytes.get());
        all.forEach(object -> objects.put(object.name().path(), object));
        unreadable.replaceBy(all);
    }

    /// @return null for the deletion of an object that is not there
    @Nullable ObjectChange apply(WatchSignal.Changed signal) {
        ApiObject object = withLastReadableState(signal.object());
        NamespacedName name = object.name();
        boolean deleted = signal.type() == WatchSignal.ChangeType.DELETED;
        ApiObject before = deleted ? objects.remove(name.path()) : objects.put(name.path(), object);
        if (before == null && deleted) {
            return null;
        }
        ApiObject after = deleted ? null : object;
        unreadable.update(name, after);
        count(bytes(after) - bytes(before));
        return new ObjectChange(name, before, after, object.resourceVersion());
    }

    /// Watches keep the last readable state of an object, and their next event has to follow from
    /// it.
    private ApiObject withLastReadableState(ApiObject object) {
        ApiObject.ReadError error = object.readError();
        ApiObject last = error == null ? null : objects.get(object.name().path());
        return error == null || last == null
                ? object
                : last.at(object.resourceVersion()).unreadable(error);
    }

    /// @return a placeholder if the object can't be read
    Optional<ApiObject> find(NamespacedName name) {
        return Optional.ofNullable(objects.get(name.path()));
    }

    /// The objects that a selection matches now. They are filtered when the supplier is called,
    /// which needs no lock.
    Supplier<List<ApiObject>> select(SelectionPredicate selection) {
        unreadable.requireNoneIn(selection);
        List<ApiObject> scope = scope(selection);
        return selection.isWholeScope() && unreadable.isEmpty()
                ? () -> scope
                : () -> selected(scope, selection);
    }

    private List<ApiObject> selected(List<ApiObject> all, SelectionPredicate selection) {
        var slice = new TimeSlice();
        List<ApiObject> selected = new ArrayList<>();
        for (ApiObject object : all) {
            slice.check();
            if (selection.matches(object, type.fields())) {
                selected.add(object);
            }
        }
        return selected;
    }

    private List<ApiObject> scope(SelectionPredicate selection) {
        String namespace = selection.namespace();
        if (namespace.isEmpty()) {
            return new ArrayList<>(objects.values());
        }
        if (selection.name().isPresent()) {
            ApiObject only = objects.get(namespace + "/" + selection.name().get());
            return only == null ? List.of() : List.of(only);
        }
        return new ArrayList<>(objects.subMap(namespace + "/", namespace + "0").values());
    }

    /// Lets a state that the cache does not have share a base of the cache; needs no lock.
    ApiObject compact(ApiObject object) {
        return object.textOnly();
    }

    UnreadableObjects unreadable() {
        return unreadable;
    }

    int size() {
        return objects.size();
    }

    /// The memory of the objects; needs no lock.
    long bytes() {
        return bytes.get();
    }

    private void count(long added) {
        bytes.addAndGet(added);
        budget.addResident(added);
    }

    private static long bytes(@Nullable ApiObject object) {
        return object == null ? 0 : object.heldBytes() + OBJECT_BYTES;
    }
}
