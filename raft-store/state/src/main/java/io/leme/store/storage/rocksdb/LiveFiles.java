package io.leme.store.storage.rocksdb;

import io.leme.store.storage.CloseGuard;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.VerificationProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the files of an open database.
///
/// No file is pinned, and none is read inside the [CloseGuard], so neither compactions nor closing
/// wait. Instead, a failure counts only if the file is still live afterwards. A closed database has
/// no live files.
///
/// Threads: any.
final class LiveFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LiveFiles.class);

    private final RocksDB database;
    private final Path directory;
    private final CloseGuard closeGuard;
    private final RocksFailures failures;

    LiveFiles(RocksDB database, Path directory, CloseGuard closeGuard, RocksFailures failures) {
        this.database = database;
        this.directory = directory;
        this.closeGuard = closeGuard;
        this.failures = failures;
    }

    <E extends Exception> void verify(VerificationProgress<E> progress) throws E {
        verifyManifestAndSizes();
        for (TableFile table : tables()) {
            if (closeGuard.isClosed()) {
                return;
            }
            check(
                    table,
                    () -> {
                        table.verifySize();
                        TableFile.verifyBlocks(table.path());
                    });
            progress.verified(table.bytes());
        }
    }

    void verifyManifestAndSizes() {
        manifest().ifPresent(this::check);
        verifySizes();
    }

    void verifySizes() {
        tables().forEach(table -> check(table, table::verifySize));
    }

    private void check(TableFile table, Runnable verification) {
        try {
            verification.run();
        } catch (StorageException failure) {
            if (tables().contains(table)) {
                throw failures.report(failure);
            }
        }
    }

    private void check(Manifest manifest) {
        try {
            manifest.verify();
        } catch (StorageException failure) {
            if (manifest().filter(now -> now.name().equals(manifest.name())).isPresent()) {
                throw failures.report(failure);
            }
        }
    }

    /// Records how much of the manifest is synced. The caller keeps the database open.
    synchronized void markManifest() {
        try {
            Manifest.of(database, directory).mark();
        } catch (IOException | RocksDBException e) {
            // A full disk must not fail a flush that has succeeded.
            LOG.debug("cannot record the length of the manifest", e);
        }
    }

    private List<TableFile> tables() {
        if (!closeGuard.tryEnter()) {
            return List.of();
        }
        try {
            return TableFile.liveIn(database);
        } finally {
            closeGuard.leave();
        }
    }

    private Optional<Manifest> manifest() {
        if (!closeGuard.tryEnter()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Manifest.of(database, directory));
        } catch (RocksDBException e) {
            throw failures.report("cannot list the files", e);
        } finally {
            closeGuard.leave();
        }
    }
}
