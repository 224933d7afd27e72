package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Knows which store has a key, from the types that were opened. Thread-safe.
public final class KeyRoutes {
    private final KeySpace main;
    private final Map<String, KeySpace> byPrefix = new ConcurrentHashMap<>();

    /// @param main has all keys for which no other store was named
    public KeyRoutes(KeySpace main) {
        this.main = main;
    }

    /// Records that the keys below a prefix are in a store.
    ///
    /// @param writer writes to that store, for example with a time to live
    /// @return the writer, whose conditions on keys of other stores are checked there
    public KeySpace route(String prefix, KeySpace store, KeySpace writer) {
        if (!store.equals(main)) {
            byPrefix.put(prefix, store);
        }
        return new RoutedKeySpace(
                writer, key -> Optional.of(storeOf(key)).filter(owner -> !owner.equals(store)));
    }

    private KeySpace storeOf(String key) {
        return byPrefix.entrySet().stream()
                .filter(each -> key.startsWith(each.getKey()))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(main);
    }
}
