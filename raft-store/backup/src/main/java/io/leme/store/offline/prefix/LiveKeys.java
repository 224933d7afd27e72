package io.leme.store.offline.prefix;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;

/// The keys of a range in the running store, in order, read a page at a time. Each page is of the
/// store's latest revision, so a compaction can't end a long comparison.
final class LiveKeys {
    private final TargetStore store;
    private final Deque<VersionedKeyValue> page = new ArrayDeque<>();
    private KeyInterval rest;
    private boolean ended;

    LiveKeys(TargetStore store, KeyInterval range) {
        this.store = store;
        this.rest = range;
    }

    /// Takes the next key, if there is one and it is wanted.
    Optional<VersionedKeyValue> takeIf(Predicate<Bytes> wanted) throws IOException {
        if (page.isEmpty() && !ended) {
            page.addAll(store.firstKeys(rest));
            ended = page.isEmpty();
            if (!ended) {
                rest = new KeyInterval(page.getLast().key().successor(), rest.end());
            }
        }
        return !ended && wanted.test(page.getFirst().key())
                ? Optional.of(page.remove())
                : Optional.empty();
    }
}
