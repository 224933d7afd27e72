package io.leme.store.mvcc.revision;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Stands for the events of consecutive revisions that are too many to keep in memory. It knows the
/// first bytes of their keys, so only watchers of such keys have to read the history.
///
/// Threads: filled by the apply thread, and then only read.
public final class OmittedEvents {
    private static final int MAX_PREFIXES = 1024;

    private final NavigableSet<Bytes> prefixes = new TreeSet<>();
    private long firstRevision = Long.MAX_VALUE;
    private int prefixBytes = 64;
    private long count;

    public void add(Event event) {
        firstRevision = Math.min(firstRevision, event.kv().modRevision());
        count++;
        prefixes.add(prefixOf(event.kv().key()));
        while (prefixes.size() > MAX_PREFIXES) {
            prefixBytes--;
            List<Bytes> shorter = prefixes.stream().map(this::prefixOf).toList();
            prefixes.clear();
            prefixes.addAll(shorter);
        }
    }

    public long firstRevision() {
        return firstRevision;
    }

    public long count() {
        return count;
    }

    /// False only if no event has a key in `range`.
    public boolean mayOverlap(KeyInterval range) {
        Bytes first = prefixes.ceiling(prefixOf(range.from()));
        return first != null
                && range.upperBound().map(until -> first.compareTo(until) < 0).orElse(true);
    }

    private Bytes prefixOf(Bytes key) {
        return key.length() <= prefixBytes ? key : Bytes.from(key.toBuffer().slice(0, prefixBytes));
    }
}
