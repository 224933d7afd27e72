package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// One of several stores. A condition on a key in another store can't be part of a transaction, so
/// it is checked there just before the write.
final class RoutedKeySpace extends ForwardingKeySpace {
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
                : new Attempt.Lost(current(keys, key));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return holdElsewhere(guards)
                ? keys.delete(key, expected, local(guards))
                : new Attempt.Lost(current(keys, key));
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        Optional<KeySpace> remote = elsewhere.apply(other.key());
        if (remote.isEmpty()) {
            return holdElsewhere(guards)
                    ? keys.create(key, value, other, local(guards))
                    : new Creation.Outdated(current(keys, other.key()));
        }
        Optional<Entry> actual = current(remote.get(), other.key());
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
        long actual = modRevision(current(store, guard.key()));
        return switch (guard.relation()) {
            case EQUAL -> actual == guard.revision();
            case AT_MOST -> actual <= guard.revision();
        };
    }

    private static Optional<Entry> current(KeySpace store, String key) {
        return store.read(key).entries().stream().findFirst();
    }

    private static long modRevision(Optional<Entry> entry) {
        return entry.map(Entry::modRevision).orElse(0L);
    }
}
