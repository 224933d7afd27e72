package io.leme.store.storage.rocksdb;

import io.leme.store.base.Sectors;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// Translates the errors of one database, and passes each corruption to its handler.
///
/// Threads: any.
final class RocksFailures {
    /// With `max_open_files`, RocksDB opens table files on demand, and reports a missing one with
    /// this I/O error instead of a corruption.
    private static final Pattern UNOPENED_TABLE =
            Pattern.compile("While open a file for random read: (.*\\.sst): ");

    private static final Pattern FAILED_READ =
            Pattern.compile("While pread offset (\\d+) len (\\d+): (.*\\.sst): ");

    private volatile Function<CorruptionException, StorageException> handler = found -> found;

    void onCorruption(Function<CorruptionException, StorageException> next) {
        handler = next;
    }

    /// Translates without reporting.
    static StorageException translate(String message, RocksDBException error) {
        Matcher table = UNOPENED_TABLE.matcher(String.valueOf(error.getMessage()));
        if (table.find() && Files.notExists(Path.of(table.group(1)))) {
            return new CorruptionException(table.group(1) + " is missing");
        }
        return (error.getStatus() != null && error.getStatus().getCode() == Status.Code.Corruption)
                        || isBadSector(error)
                ? new CorruptionException(message + ": " + error.getMessage())
                : new StorageException(message, error);
    }

    /// Whether the read fails again, while the disk as a whole does not. A disk that is gone may
    /// come back, and a repair could not write to it.
    private static boolean isBadSector(RocksDBException error) {
        Matcher read = FAILED_READ.matcher(String.valueOf(error.getMessage()));
        if (!read.find()) {
            return false;
        }
        Path table = Path.of(read.group(3));
        try {
            return Sectors.hasUnreadable(
                            table, Long.parseLong(read.group(1)), Long.parseLong(read.group(2)))
                    && !Sectors.hasUnreadable(table.resolveSibling("CURRENT"), 0, 1);
        } catch (IOException unknown) {
            return false;
        }
    }

    static StorageException translate(Path file, IOException error) {
        return error instanceof NoSuchFileException missing
                ? new CorruptionException(missing.getFile() + " is missing")
                : new StorageException("cannot read " + file, error);
    }

    /// Returns the exception to throw.
    StorageException report(String message, RocksDBException error) {
        return report(translate(message, error));
    }

    StorageException report(StorageException failure) {
        return failure instanceof CorruptionException found ? handler.apply(found) : failure;
    }

    /// Reports what a flush or a compaction has found. Writes an empty batch, because RocksDB
    /// returns such an error only to the next writer.
    void checkBackground(RocksDB database) {
        try {
            if (database.getLongProperty("rocksdb.background-errors") > 0) {
                try (var options = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
                        var nothing = new WriteBatch()) {
                    database.write(options, nothing);
                }
            }
        } catch (RocksDBException e) {
            var _ = report("cannot flush or compact", e);
        }
    }
}
