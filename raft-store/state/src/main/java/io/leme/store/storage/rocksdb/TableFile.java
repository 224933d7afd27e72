package io.leme.store.storage.rocksdb;

import io.leme.store.storage.CorruptionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// An SST file. It never changes, and each of its blocks got a checksum when it was written.
///
/// @param bytes the size that the manifest has recorded
record TableFile(Path path, long bytes) {
    static boolean isNamed(String name) {
        return name.endsWith(".sst");
    }

    static List<TableFile> liveIn(RocksDB database) {
        return database.getLiveFilesMetaData().stream()
                .map(file -> new TableFile(Path.of(file.path(), file.fileName()), file.size()))
                .toList();
    }

    void verifySize() {
        try {
            long found = Files.size(path);
            if (found != bytes) {
                throw new CorruptionException(
                        "%s has %d bytes instead of %d".formatted(path, found, bytes));
            }
        } catch (IOException e) {
            throw RocksFailures.translate(path, e);
        }
    }

    /// Reads all blocks of a file, and uses neither a database nor its block cache.
    static void verifyBlocks(Path file) {
        RocksOptions.loadLibrary();
        var uncached = new BlockBasedTableConfig().setNoBlockCache(true);
        try (var options = new Options().setTableFormatConfig(uncached);
                var reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw RocksFailures.translate("cannot verify " + file.getFileName(), e);
        }
    }
}
