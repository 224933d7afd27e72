package io.leme.store.mvcc.range;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.fairness.FairExecutor;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Caches the keys of long ranges without their values, for requests that list only keys or sort
/// them. On disk the values lie between the keys, so a scan pays for them even if it skips them.
///
/// Writes do nothing for this cache. A reader of another revision finds the changed keys in the
/// events, and reads only those.
///
/// Threads: any. No lock is held while rows are read.
final class KeyListCache {
    private static final int MIN_KEYS = 256;

    /// Reading one key costs about as much as scanning this many.
    private static final int KEYS_PER_LOOKUP = 16;

    private final long maxBytes;

    /// The lists are ordered from the least to the most recently used.
    private final Map<KeyInterval, KeyList> lists = new LinkedHashMap<>(16, 0.75f, true);

    /// Whether a scan is building a list for the cache. Concurrent scans are not cached, which
    /// bounds the memory of unfinished lists.
    private final AtomicBoolean collecting = new AtomicBoolean();

    private long cachedBytes;

    private record KeyList(long revision, List<VersionedKeyValue> kvs, long bytes) {}

    KeyListCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Passes all keys of `range` to `sink` in key order, with empty values.
    ///
    /// @param scan reads the keys from the tables on a cache miss
    void read(KeyInterval range, RevisionReader at, Consumer<KeySink> scan, KeySink sink) {
        KeyList known = get(range);
        KeyList list = known == null ? null : updated(known, range, at);
        if (list != null) {
            put(range, list);
            ByteBuffer empty = ByteBuffer.allocate(0);
            for (VersionedKeyValue kv : list.kvs) {
                FairExecutor.checkpoint();
                sink.take(
                        kv.key(),
                        empty,
                        kv.createRevision(),
                        kv.modRevision(),
                        kv.version(),
                        kv.lease());
            }
        } else if (RecentPages.hasShortBounds(range) && collecting.compareAndSet(false, true)) {
            try {
                var copy = new CopyingSink(sink);
                if (at.revision() == at.window().current()) {
                    // The next request gets the list, so its values would only take up memory.
                    at.keys().scanLatest(range, MIN_KEYS, new RangeQuery.KeysOnlySink(copy));
                } else {
                    scan.accept(copy);
                }
                put(range, new KeyList(at.revision(), copy.kvs, copy.bytes));
            } finally {
                collecting.set(false);
            }
        } else {
            scan.accept(sink);
        }
    }

    /// Returns the list at the revision of `at`, or null if a scan is cheaper.
    private static @Nullable KeyList updated(KeyList known, KeyInterval range, RevisionReader at) {
        NavigableSet<Bytes> changed = new TreeSet<>();
        int size = known.kvs.size();
        if (!at.forEachEventTo(known.revision, range, size / 4, (key, _) -> changed.add(key))
                || changed.size() > size / KEYS_PER_LOOKUP) {
            return null;
        }
        if (changed.isEmpty()) {
            return new KeyList(at.revision(), known.kvs, known.bytes);
        }
        List<VersionedKeyValue> kvs = new ArrayList<>(size + changed.size());
        long bytes = known.bytes;
        int next = 0;
        for (Bytes key : changed) {
            while (next < size && known.kvs.get(next).key().compareTo(key) < 0) {
                kvs.add(known.kvs.get(next++));
            }
            if (next < size && known.kvs.get(next).key().equals(key)) {
                next++;
                bytes -= MemoryLimit.ofRead(key, 0);
            }
            StoredVersion version = at.keys().at(key, at.revision());
            if (version != null) {
                kvs.add(version.withValue(Bytes.EMPTY).toKeyValue(key));
                bytes += MemoryLimit.ofRead(key, 0);
            }
        }
        kvs.addAll(known.kvs.subList(next, size));
        return new KeyList(at.revision(), kvs, bytes);
    }

    private synchronized @Nullable KeyList get(KeyInterval range) {
        return lists.get(range);
    }

    private synchronized void put(KeyInterval range, KeyList list) {
        KeyList replaced = lists.remove(range);
        cachedBytes -= replaced == null ? 0 : replaced.bytes;
        if (list.kvs.size() >= MIN_KEYS && list.bytes <= maxBytes) {
            lists.put(range, list);
            cachedBytes += list.bytes;
        }
        Iterator<KeyList> oldest = lists.values().iterator();
        while (cachedBytes > maxBytes) {
            cachedBytes -= oldest.next().bytes;
            oldest.remove();
        }
    }

    /// Passes keys on, and keeps them as long as they fit into the cache.
    private final class CopyingSink implements KeySink {
        private final KeySink target;
        private final List<VersionedKeyValue> kvs = new ArrayList<>();
        private long bytes;

        CopyingSink(KeySink target) {
            this.target = target;
        }

        @Override
        public void take(
                Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
            bytes += MemoryLimit.ofRead(key, 0);
            if (bytes <= maxBytes) {
                kvs.add(new VersionedKeyValue(key, Bytes.EMPTY, create, mod, version, lease));
            } else {
                kvs.clear();
            }
            target.take(key, value, create, mod, version, lease);
        }
    }
}
