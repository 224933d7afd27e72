package io.leme.controllers.informer;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The objects of one informer, and their indexes.
///
/// Threads: any. No other lock is taken while this one is held, so listeners may read all caches.
final class ObjectCache {
    private final Map<NamespacedName, KubeObject> objects = new ConcurrentHashMap<>();
    private final Map<ObjectIndex, Map<String, Map<NamespacedName, KubeObject>>> indexes =
            new HashMap<>();

    private final LongConsumer memory;

    /// @param memory gets the bytes by which the cache has grown or shrunk
    ObjectCache(LongConsumer memory) {
        this.memory = memory;
    }

    @Nullable KubeObject get(NamespacedName key) {
        return objects.get(key);
    }

    synchronized List<KubeObject> all() {
        return new ArrayList<>(objects.values());
    }

    synchronized List<KubeObject> indexed(ObjectIndex index, String value) {
        return new ArrayList<>(entries(index).getOrDefault(value, Map.of()).values());
    }

    synchronized int count(ObjectIndex index, String value) {
        return entries(index).getOrDefault(value, Map.of()).size();
    }

    /// @return the state before
    synchronized @Nullable KubeObject put(KubeObject object) {
        KubeObject before = objects.put(object.key(), object);
        memory.accept(object.heapBytes() - (before == null ? 0 : before.heapBytes()));
        indexes.forEach((index, entries) -> {
            List<String> values = index.valuesOf(object);
            if (before != null) {
                List<String> dropped = new ArrayList<>(index.valuesOf(before));
                dropped.removeAll(values);
                unfile(entries, dropped, before);
            }
            file(entries, values, object);
        });
        return before;
    }

    /// @return whether there was such an object
    synchronized boolean remove(NamespacedName key) {
        KubeObject before = objects.remove(key);
        if (before != null) {
            memory.accept(-before.heapBytes());
            indexes.forEach((index, entries) -> unfile(entries, index.valuesOf(before), before));
        }
        return before != null;
    }

    private Map<String, Map<NamespacedName, KubeObject>> entries(ObjectIndex index) {
        return indexes.computeIfAbsent(
                index,
                _ -> {
                    Map<String, Map<NamespacedName, KubeObject>> entries = new HashMap<>();
                    objects.values()
                            .forEach(object -> file(entries, index.valuesOf(object), object));
                    return entries;
                });
    }

    private static void file(
            Map<String, Map<NamespacedName, KubeObject>> entries,
            List<String> values,
            KubeObject object) {
        for (String value : values) {
            entries.computeIfAbsent(value, _ -> new LinkedHashMap<>()).put(object.key(), object);
        }
    }

    private static void unfile(
            Map<String, Map<NamespacedName, KubeObject>> entries,
            List<String> values,
            KubeObject object) {
        for (String value : values) {
            Map<NamespacedName, KubeObject> filed = entries.get(value);
            if (filed != null && filed.remove(object.key()) != null && filed.isEmpty()) {
                entries.remove(value);
            }
        }
    }
}
