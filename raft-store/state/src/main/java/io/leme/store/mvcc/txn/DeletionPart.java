package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.range.MemoryLimit;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Reader;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// The next keys of a deletion, up to [LargeDeletion#PART_BYTES]. They are collected before they
/// are deleted, because a table must not change under a cursor.
final class DeletionPart {
    final SequencedMap<Bytes, StoredVersion> versions = new LinkedHashMap<>();
    private long bytes;

    static DeletionPart ofRange(KeyReader keys, KeyInterval range) {
        var part = new DeletionPart();
        if (range.isSingle()) {
            StoredVersion version = keys.latest(range.from());
            if (version != null) {
                part.add(range.from(), version);
            }
        } else if (!range.isEmpty()) {
            try (KeyCursor cursor = keys.latest(range)) {
                while (part.hasRoom() && cursor.next()) {
                    part.add(cursor.key(), cursor.version());
                }
            }
        }
        return part;
    }

    static DeletionPart ofLease(Reader rows, KeyReader keys, long lease, Bytes from, long maxKeys) {
        var part = new DeletionPart();
        AttachedKeys.forEach(
                rows,
                keys,
                lease,
                from,
                (key, version) -> {
                    part.add(key, version);
                    return part.hasRoom() && part.versions.size() < maxKeys;
                });
        return part;
    }

    void add(Bytes key, StoredVersion version) {
        versions.put(key, version);
        bytes += MemoryLimit.ofChange(key, version.valueBytes());
    }

    /// Only the last part is not full.
    boolean hasRoom() {
        return bytes < LargeDeletion.PART_BYTES;
    }

    Bytes lastKey() {
        return versions.lastEntry().getKey();
    }
}
