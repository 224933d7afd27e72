package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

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

    /// One of several stores. A condition on a key in another store can't be part of a transaction,
    /// so it is checked there just before the write.
    private static final class RoutedKeySpace extends ForwardingKeySpace {
        private final Function<String, Optional<KeySpace>> elsewhere;

        /// @param elsewhere gives the store of a key; empty if it is this one
        RoutedKeySpace(KeySpace keys, Function<String, Optional<KeySpace>> elsewhere) {
            super(keys);
            this.elsewhere = elsewhere;
        }

        @Override
        public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
            return holdElsewhere(guards)
                    ? keys.put(key, value, expected, local(guards))
                    : new Attempt.Lost(keys.read(key).first());
        }

        @Override
        public Attempt delete(String key, long expected, List<WriteGuard> guards) {
            return holdElsewhere(guards)
                    ? keys.delete(key, expected, local(guards))
                    : new Attempt.Lost(keys.read(key).first());
        }

        @Override
        public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
            Optional<KeySpace> remote = elsewhere.apply(other.key());
            if (remote.isEmpty()) {
                return holdElsewhere(guards)
                        ? keys.create(key, value, other, local(guards))
                        : new Creation.Outdated(keys.read(other.key()).first());
            }
            Optional<Entry> actual = remote.get().read(other.key()).first();
            if (modRevision(actual) != other.modRevision()) {
                return new Creation.Outdated(actual);
            }
            return switch (put(key, value, 0, guards)) {
                case Attempt.Done(long revision) -> new Creation.Done(revision);
                case Attempt.Lost(Optional<Entry> current) ->
                        current.<Creation>map(Creation.Exists::new)
                                .orElse(new Creation.Outdated(actual));
            };
        }

        private List<WriteGuard> local(List<WriteGuard> guards) {
            return guards.stream().filter(each -> elsewhere.apply(each.key()).isEmpty()).toList();
        }

        private boolean holdElsewhere(List<WriteGuard> guards) {
            return guards.stream()
                    .allMatch(guard ->
                            elsewhere
                                    .apply(guard.key())
                                    .map(store -> holds(guard, store))
                                    .orElse(true));
        }

        private static boolean holds(WriteGuard guard, KeySpace store) {
            long actual = modRevision(store.read(guard.key()).first());
            return switch (guard.relation()) {
                case EQUAL -> actual == guard.revision();
                case AT_MOST -> actual <= guard.revision();
            };
        }

        private static long modRevision(Optional<Entry> entry) {
            return entry.map(Entry::modRevision).orElse(0L);
        }
    }
}
