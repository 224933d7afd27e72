package io.leme.gateway.cache.index;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/// The objects of large types that were read or written last, within a share of the budget.
///
/// An object may be outdated. It is used only if the index or the store has the same version.
///
/// Threads: any.
public final class HotObjects {
    private static final int BUDGET_SHARE = 8;

    /// An object with its name and its entry, beside its text.
    private static final long ENTRY_BYTES = 400;

    private static final float LOAD_FACTOR = 0.75f;

    private final MemoryBudget budget;
    private final LinkedHashMap<Key, ApiObject> objects = new LinkedHashMap<>(0, LOAD_FACTOR, true);
    private long bytes;

    /// @param owner stands for one type in one history of the store, in which a version is unique
    private record Key(Object owner, String path) {}

    public HotObjects(MemoryBudget budget) {
        this.budget = budget;
    }

    synchronized @Nullable ApiObject find(Object owner, String path) {
        return objects.get(new Key(owner, path));
    }

    void put(Object owner, ApiObject object) {
        if (object.readError() == null) {
            put(new Key(owner, object.name().path()), object.textOnly());
        }
    }

    private synchronized void put(Key key, ApiObject object) {
        ApiObject known = objects.get(key);
        if (known == null || known.resourceVersion() < object.resourceVersion()) {
            count(weight(object) - weight(objects.put(key, object)));
        }
        while (bytes > budget.totalBytes() / BUDGET_SHARE) {
            count(-weight(objects.pollFirstEntry().getValue()));
        }
    }

    synchronized void remove(Object owner, String path) {
        count(-weight(objects.remove(new Key(owner, path))));
    }

    synchronized void removeAll(Object owner) {
        objects.keySet().stream()
                .filter(key -> key.owner.equals(owner))
                .toList()
                .forEach(key -> remove(owner, key.path));
    }

    private void count(long added) {
        bytes += added;
        budget.addResident(added);
    }

    private static long weight(@Nullable ApiObject object) {
        return object == null ? 0 : ENTRY_BYTES + object.jsonLength();
    }
}
