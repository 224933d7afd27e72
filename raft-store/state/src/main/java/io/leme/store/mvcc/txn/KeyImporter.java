package io.leme.store.mvcc.txn;

import io.leme.store.base.Bytes;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.EventRow;
import io.leme.store.mvcc.revision.PastKey;
import io.leme.store.mvcc.revision.PastRow;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.mvcc.revision.ValueTable;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.StateFormat;
import io.leme.store.storage.Table;

/// Imports versions from another store, and keeps their revisions. They must arrive in the order of
/// their revisions. At or below the compact revision the versions that are already compacted may be
/// missing. The first large value raises the state to format 2, if that is allowed.
public final class KeyImporter {
    private final IndexedBatch rows;
    private final KeyReader keys;
    private final LeaseTable leases;
    private final long compacted;
    private final int maxFormat;

    /// @param compacted the compact revision; negative when there is none
    public KeyImporter(IndexedBatch rows, long compacted, int maxFormat) {
        this.maxFormat = maxFormat;
        this.rows = rows;
        this.keys = new KeyReader(rows);
        this.leases = new LeaseTable(rows);
        this.compacted = compacted;
    }

    /// Imports a version of a key, and attaches the key to its lease if that exists.
    ///
    /// @return whether the key existed before
    public boolean add(KeyVersion version) {
        Bytes key = version.kv().key();
        StoredVersion current = keys.latest(key);
        if (current != null) {
            supersede(key, current, version.revision());
        }
        if (version.deletion()) {
            delete(key, version.revision(), version.sub());
        } else {
            put(version.kv(), version.sub());
        }
        return current != null;
    }

    private void put(VersionedKeyValue kv, long sub) {
        if (maxFormat >= StateFormat.SEPARATE_VALUES && ValueTable.isLarge(kv.value())) {
            StateFormat.raise(rows, StateFormat.SEPARATE_VALUES);
        }
        var version =
                new StoredVersion(
                        kv.modRevision(),
                        sub,
                        kv.createRevision(),
                        kv.version(),
                        kv.lease(),
                        ValueTable.store(rows, kv.modRevision(), sub, kv.value()));
        rows.put(Table.LIVE, kv.key(), version.toRow());
        if (kv.lease() != 0 && leases.exists(kv.lease())) {
            leases.attach(kv.lease(), kv.key());
        }
        if (isHistory(kv.modRevision())) {
            rows.append(
                    Table.REVISIONS,
                    EventRow.key(kv.modRevision(), sub),
                    EventRow.put(kv.key(), version));
        }
    }

    private void delete(Bytes key, long revision, long sub) {
        rows.delete(Table.LIVE, key);
        if (isHistory(revision)) {
            rows.append(Table.REVISIONS, EventRow.key(revision, sub), EventRow.delete(key));
        }
    }

    /// Moves the current version to the past. Versions that the compaction has hidden are dropped,
    /// and so are versions that were created and replaced within one revision, because they were
    /// never visible.
    private void supersede(Bytes key, StoredVersion current, long revision) {
        ValueTable.release(rows, current, revision);
        if (current.lease() != 0) {
            leases.detach(current.lease(), key);
        }
        if (revision > compacted && current.mod() < revision) {
            Bytes row = PastRow.of(current, isHistory(current.mod()));
            rows.put(Table.PAST, new PastKey(key, revision).toRow(), row);
        }
    }

    /// Keeps the events of the compact revision itself, as
    /// [io.leme.store.mvcc.compaction.CompactionSweep] does.
    private boolean isHistory(long revision) {
        return revision >= compacted;
    }
}
