package io.leme.bench.verify.gateway;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The config maps at each revision of the store.
final class ConfigMapRevisions {
    private final NavigableMap<Long, Map<String, ConfigMapState>> states = new TreeMap<>();

    ConfigMapRevisions(List<StoredChange<ConfigMapState>> changes) {
        Map<String, ConfigMapState> current = new HashMap<>();
        states.put(0L, Map.of());
        for (StoredChange<ConfigMapState> change : changes) {
            change.applyTo(current);
            states.put(change.revision(), Map.copyOf(current));
        }
    }

    Map<String, ConfigMapState> at(long revision) {
        return Objects.requireNonNull(states.floorEntry(revision)).getValue();
    }

    /// The state that a change has replaced.
    Optional<ConfigMapState> before(StoredChange<ConfigMapState> change) {
        return Optional.ofNullable(at(change.revision() - 1).get(change.name()));
    }

    /// The first revision from `least` on at which a condition holds.
    OptionalLong first(long least, Predicate<Map<String, ConfigMapState>> condition) {
        if (condition.test(at(least))) {
            return OptionalLong.of(least);
        }
        return states.tailMap(least, false).entrySet().stream()
                .filter(each -> condition.test(each.getValue()))
                .mapToLong(Map.Entry::getKey)
                .findFirst();
    }
}
