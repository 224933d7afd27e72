package io.leme.store.watch;

import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.Event;
import org.jspecify.annotations.Nullable;

/// Which events a watcher receives, and whether with the previous key-value pair (etcd: `filters`
/// and `prev_kv` of a watch request). Watchers with equal selections share encoded messages.
///
/// @param space covers the range; null if the watcher gets the events as they are stored
public record EventSelection(
        KeyInterval range,
        boolean withoutPuts,
        boolean withoutDeletes,
        boolean withPrevious,
        @Nullable TenantSpace space) {
    public EventSelection(
            KeyInterval range, boolean withoutPuts, boolean withoutDeletes, boolean withPrevious) {
        this(range, withoutPuts, withoutDeletes, withPrevious, null);
    }

    public boolean accepts(Event event) {
        return switch (event.kind()) {
            case PUT -> !withoutPuts;
            case DELETE -> !withoutDeletes;
        };
    }
}
