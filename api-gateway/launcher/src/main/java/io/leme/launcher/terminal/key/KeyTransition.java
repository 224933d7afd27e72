package io.leme.launcher.terminal.key;

import io.leme.client.history.Change;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyValue;
import io.leme.client.watch.WatchEvent;
import org.jspecify.annotations.Nullable;

/// Two states of a key. Each is null if the key does not exist in it.
public record KeyTransition(ByteSequence key, @Nullable KeyValue before, @Nullable KeyValue after) {
    /// About what the objects of a transition take on the heap.
    private static final int OVERHEAD_BYTES = 256;

    /// @param change read with its previous version
    public static KeyTransition of(Change change) {
        WatchEvent event = change.event();
        return new KeyTransition(
                event.kv().key(),
                event.previous(),
                event.type() == WatchEvent.Type.DELETE ? null : event.kv());
    }

    /// Whether the states differ in more than their revisions.
    boolean differs() {
        if (before == null || after == null) {
            return before != null || after != null;
        }
        return !before.value().equals(after.value()) || before.lease() != after.lease();
    }

    long bytes() {
        return OVERHEAD_BYTES + bytes(before) + bytes(after);
    }

    static long bytes(@Nullable KeyValue version) {
        return version == null ? 0 : (long) version.key().size() + version.value().size();
    }
}
