package io.leme.store.server;

import io.leme.store.apply.AlarmTable;
import io.leme.store.apply.StateRestore;
import io.leme.store.archive.restore.ArchiveReader;
import io.leme.store.archive.restore.PointInTimeRestore;
import io.leme.store.archive.restore.RestoreLog;
import io.leme.store.archive.restore.RestorePoint;
import io.leme.store.auth.AuthState;
import io.leme.store.auth.AuthTable;
import io.leme.store.base.Ticker;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.config.StoreSettings;
import io.leme.store.offline.DataDirectoryBuilder;
import io.leme.store.offline.SnapshotFile;
import io.leme.store.offline.etcd.EtcdSnapshot;
import io.leme.store.ratis.RatisNode;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.rocksdb.RocksBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/// Creates a data directory for inspecting a backup: a snapshot of an etcd or of this store, the
/// database of a stopped etcd, or an archive. Users and roles of the store are left out, because
/// whoever has the file can read all of it, and so are its alarms, which would refuse requests. The
/// file is only read.
public final class BackupImport {
    /// A database consists of whole pages; a snapshot has a checksum after them.
    private static final int PAGE_BYTES = 4096;

    private BackupImport() {}

    /// @param settings of the member, whose data directory must be missing or empty
    /// @throws IOException if the file is no complete backup
    public static void run(StoreSettings settings, Path file) throws IOException {
        build(settings, content(file));
    }

    /// The state in a snapshot of either format, or in a database.
    public static DataDirectoryBuilder.Source content(Path file) throws IOException {
        return content(new SnapshotFile(file), Files.size(file) % PAGE_BYTES != 0);
    }

    /// @param hasChecksum false if a database may lack its checksum
    public static DataDirectoryBuilder.Source content(SnapshotFile snapshot, boolean hasChecksum)
            throws IOException {
        return snapshot.isDatabase()
                ? new EtcdSnapshot(snapshot, hasChecksum, RocksBackend::open)
                : snapshot::unpack;
    }

    /// As [#run], for a moment of an archive.
    ///
    /// @param time empty for the end of the archive
    /// @throws IOException if the archive can't be read, or does not hold the moment
    public static void runOnArchive(
            StoreSettings settings,
            String url,
            Optional<Instant> time,
            Optional<Path> keyFile,
            Optional<String> timeline)
            throws IOException {
        try (ArchiveReader archive = open(url, keyFile, timeline)) {
            build(settings, moment(archive, time));
        }
    }

    /// The state of an archive at a time, or at its end.
    public static DataDirectoryBuilder.Source moment(
            ArchiveReader archive, Optional<Instant> time) {
        RestorePoint point =
                time.isPresent()
                        ? new RestorePoint.AtTime(time.get().toEpochMilli())
                        : new RestorePoint.End();
        return new PointInTimeRestore(archive, point, RocksBackend::open, log());
    }

    /// Reports the progress of reading an archive on standard error.
    public static RestoreLog log() {
        return new RestoreLog(ZoneId.systemDefault(), System.err::println, Ticker.SYSTEM);
    }

    /// Opens the archive that a command line names.
    public static ArchiveReader open(String url, Optional<Path> keyFile, Optional<String> timeline)
            throws IOException {
        try {
            return ArchiveReader.open(url, keyFile, timeline);
        } catch (IllegalArgumentException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
    }

    /// Builds data directories with the storage engine and the log that members use.
    public static DataDirectoryBuilder builder(StoreSettings settings) {
        return new DataDirectoryBuilder(
                settings,
                RocksBackend::open,
                log -> RatisNode.createEmpty(RatisSettingsFactory.of(settings, log)));
    }

    private static void build(StoreSettings settings, DataDirectoryBuilder.Source content)
            throws IOException {
        builder(settings)
                .build(
                        directory -> {
                            content.upToFormat(settings.member().maintenance().maxFormat())
                                    .fill(directory);
                            removeUsersAndAlarms(directory);
                        },
                        StateRestore.DEFAULT);
    }

    private static void removeUsersAndAlarms(Path directory) {
        try (Backend state = RocksBackend.open(directory)) {
            Batch batch = state.newBatch();
            var rows = new IndexedBatch(state, batch);
            AuthTable.write(rows, AuthTable.read(rows), AuthState.FRESH);
            AlarmTable.all(rows)
                    .forEach(each -> AlarmTable.put(rows, new SwitchAlarm(each, false)));
            rows.seal();
            state.write(batch);
            state.flush();
        }
    }
}
