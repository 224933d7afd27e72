package io.leme.controllers.informer;

import io.leme.machinery.clock.MonotonicTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// When the syncs of one key first saw each of the events from which they count a duration.
///
/// Threads: that of the key's sync.
final class FirstSightings {
    private final Map<Object, MonotonicTime> times = new HashMap<>();
    private final Set<Object> named = new HashSet<>();

    MonotonicTime of(Object event, MonotonicTime ifNew) {
        named.add(event);
        return times.computeIfAbsent(event, _ -> ifNew);
    }

    void beginSync() {
        named.clear();
    }

    /// Forgets the events that this sync has not named, and returns whether any are left.
    boolean retainNamed() {
        times.keySet().retainAll(named);
        return !times.isEmpty();
    }
}
