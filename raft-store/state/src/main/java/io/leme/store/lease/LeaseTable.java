package io.leme.store.lease;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;

/// Changes leases and attached keys while an entry is applied. A key is attached to at most one
/// lease: when its lease changes or the key is deleted, the caller must detach it first.
public final class LeaseTable {
    private final IndexedBatch rows;
    private final LeaseReader reader;

    public LeaseTable(IndexedBatch rows) {
        this.rows = rows;
        this.reader = new LeaseReader(rows);
    }

    public boolean exists(long id) {
        return reader.exists(id);
    }

    public List<Bytes> keys(long id) {
        return reader.keys(id);
    }

    public void grant(Lease lease) {
        var row = new ArrayOutput(Long.BYTES);
        row.varint(lease.ttlSeconds());
        if (lease.importedSeconds() > 0) {
            row.varint(lease.importedSeconds());
        }
        rows.put(Table.LEASES, LeaseReader.leaseKey(lease.id()), row.toBytes());
    }

    /// Removes [Lease#importedSeconds] from all leases.
    public void forgetImportedTimes() {
        List<Lease> imported = new ArrayList<>();
        reader.forEach(lease -> {
            if (lease.importedSeconds() > 0) {
                imported.add(lease);
            }
        });
        imported.forEach(lease -> grant(new Lease(lease.id(), lease.ttlSeconds())));
    }

    /// Removes a lease, whose keys must be detached before.
    public void remove(long id) {
        rows.delete(Table.LEASES, LeaseReader.leaseKey(id));
    }

    public void attach(long id, Bytes key) {
        rows.put(Table.LEASE_KEYS, LeaseReader.attachmentKey(id, key), Bytes.EMPTY);
    }

    public void detach(long id, Bytes key) {
        rows.delete(Table.LEASE_KEYS, LeaseReader.attachmentKey(id, key));
    }
}
