package io.leme.store.cli.snapshot;

import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;

/// Reads the state in a snapshot of either format.
public final class SnapshotContent {
    private SnapshotContent() {}

    /// @param skipHashCheck whether a database may lack its checksum
    public static DataDirectoryBuilder.Source of(SnapshotFile file, boolean skipHashCheck)
            throws IOException {
        return file.isDatabase()
                ? new EtcdSnapshot(file, !skipHashCheck, RocksBackend::open)
                : file::unpack;
    }
}
