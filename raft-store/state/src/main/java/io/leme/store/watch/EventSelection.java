package io.leme.store.watch;

import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.revision.Event;

/// Which events a watcher receives, and whether with the previous key-value pair (etcd: `filters`
/// and `prev_kv` of a watch request). Watchers with equal selections share encoded messages.
public record EventSelection(
        KeyInterval range, boolean withoutPuts, boolean withoutDeletes, boolean withPrevious) {
    public boolean accepts(Event event) {
        return switch (event.kind()) {
            case PUT -> !withoutPuts;
            case DELETE -> !withoutDeletes;
        };
    }
}
