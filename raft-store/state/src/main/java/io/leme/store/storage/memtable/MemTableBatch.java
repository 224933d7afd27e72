package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Batch;
import io.leme.store.storage.Table;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects changes for a [MemTableBackend] until they are written.
final class MemTableBatch implements Batch {
    private final List<Change> changes = new ArrayList<>();

    /// @param value null for a deletion
    /// @param until null unless a range is deleted
    record Change(Table table, Bytes key, @Nullable Bytes value, @Nullable Bytes until) {}

    @Override
    public void put(Table table, Bytes key, Bytes value) {
        changes.add(new Change(table, key, value, null));
    }

    @Override
    public void delete(Table table, Bytes key) {
        changes.add(new Change(table, key, null, null));
    }

    @Override
    public void deleteRange(Table table, Bytes from, Bytes until) {
        changes.add(new Change(table, from, null, until));
    }

    List<Change> changes() {
        return changes;
    }
}
