package io.leme.store.apply;

import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.HeapBackend;
import io.leme.store.storage.memtable.MemTableBackend;
import io.leme.store.storage.rocksdb.RocksBackend;

/// The backends that everything has to work on.
public enum BackendKind {
    HEAP,
    ROCKSDB,

    /// Memtables of a few rows, so that they are drained often.
    MEMTABLE;

    public BackendFactory factory() {
        return switch (this) {
            case HEAP -> HeapBackend::open;
            case ROCKSDB -> RocksBackend::open;
            case MEMTABLE ->
                    directory -> new MemTableBackend(RocksBackend.open(directory), 200, () -> {});
        };
    }
}
