package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class HistoryCompressionTest {
    @TempDir private Path directory;

    @Test
    void onlyALongHistoryGetsADictionary() throws Exception {
        List<Table> tables = List.of(Table.REVISIONS);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new RocksOptions(RocksSettings.DEFAULT, false);
                var database =
                        RocksDB.open(
                                options.database(),
                                directory.toString(),
                                ColumnFamilies.descriptors(tables, options),
                                handles);
                var families = new ColumnFamilies(database, options, tables, handles)) {
            var compression =
                    new HistoryCompression(
                            database,
                            families,
                            Map.of(Table.REVISIONS, 1000L, Table.VALUES, 1000L));

            compression.check();
            long first = flushVersions(database, families);
            compression.check();
            long second = flushVersions(database, families) - first;

            // Without one, each block has the bytes that all versions share.
            assertThat(second).isLessThan(first / 3);
        }
    }

    @Test
    void largeValuesAreCompressedWithAcceleration() throws Exception {
        List<Table> tables = List.of(Table.VALUES);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var options = new RocksOptions(RocksSettings.DEFAULT, false);
                var database =
                        RocksDB.open(
                                options.database(),
                                directory.toString(),
                                ColumnFamilies.descriptors(tables, options),
                                handles);
                var _ = new ColumnFamilies(database, options, tables, handles)) {
            String file =
                    OptionsUtil.getLatestOptionsFileName(directory.toString(), Env.getDefault());

            assertThat(Files.readString(directory.resolve(file))).containsOnlyOnce("level=-2;");
        }
    }

    private static long flushVersions(RocksDB database, ColumnFamilies families)
            throws RocksDBException {
        var random = new Random(1);
        byte[] value = new byte[3200];
        random.nextBytes(value);
        ColumnFamilyHandle events = families.of(Table.REVISIONS);
        for (int revision = 0; revision < 1000; revision++) {
            for (int at = 3000; at < value.length; at++) {
                value[at] = (byte) random.nextInt(16);
            }
            database.put(events, ByteBuffer.allocate(4).putInt(revision).array(), value);
        }
        try (var wait = new FlushOptions().setWaitForFlush(true)) {
            families.flush(wait);
        }
        return database.getLongProperty(events, "rocksdb.live-sst-files-size");
    }
}
