package io.leme.store.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.storage.Table;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;

@EnabledOnOs(OS.LINUX)
final class OpenFilesTest {
    private static final int FILES = 100;

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({"1024, 1, 80", "16384, 100, 100"})
    void tableFilesAreClosedOnlyIfDescriptorsAreScarce(long descriptors, int least, int most)
            throws Exception {
        List<Table> tables = List.of(Table.values());
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        RocksSettings settings = RocksSettings.DEFAULT.withinDescriptors(descriptors);
        try (var options = new RocksOptions(settings, false);
                var database =
                        RocksDB.open(
                                options.database(),
                                directory.toString(),
                                ColumnFamilies.descriptors(tables, options),
                                handles);
                var families = new ColumnFamilies(database, options, tables, handles);
                var wait = new FlushOptions().setWaitForFlush(true)) {
            ColumnFamilyHandle values = families.of(Table.VALUES);
            for (byte key = 0; key < FILES; key++) {
                database.put(values, options.write(), new byte[] {key}, new byte[] {key});
                families.flush(wait);
            }

            for (byte key = 0; key < FILES; key++) {
                assertThat(database.get(values, new byte[] {key})).containsExactly(key);
            }
            assertThat(openTableFiles()).isBetween(least, most);
        }
    }

    private int openTableFiles() throws IOException {
        int count = 0;
        for (File descriptor : new File("/proc/self/fd").listFiles()) {
            Path file = descriptor.getCanonicalFile().toPath();
            if (file.startsWith(directory.toRealPath()) && TableFile.isNamed(file.toString())) {
                count++;
            }
        }
        return count;
    }
}
