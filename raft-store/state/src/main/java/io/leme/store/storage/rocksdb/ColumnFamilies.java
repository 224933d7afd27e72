package io.leme.store.storage.rocksdb;

import io.leme.store.storage.Table;
import io.leme.store.storage.UnknownFormatException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// The column families, one for each table that exists. RocksDB requires a "default" one, which
/// stays empty.
///
/// Threads: any.
final class ColumnFamilies implements AutoCloseable {
    private final RocksDB database;
    private final RocksOptions options;
    private final ColumnFamilyHandle defaultFamily;

    /// Replaced when a family is created.
    private volatile Map<Table, Family> byTable;

    record Family(ColumnFamilyHandle handle, int id) {
        Family(ColumnFamilyHandle handle) {
            this(handle, handle.getID());
        }
    }

    /// @param handles in the order of the [#descriptors] of `tables`
    ColumnFamilies(
            RocksDB database,
            RocksOptions options,
            List<Table> tables,
            List<ColumnFamilyHandle> handles) {
        this.database = database;
        this.options = options;
        this.defaultFamily = handles.getFirst();
        Map<Table, Family> opened = new EnumMap<>(Table.class);
        for (int i = 0; i < tables.size(); i++) {
            opened.put(tables.get(i), new Family(handles.get(i + 1)));
        }
        this.byTable = opened;
    }

    /// The tables with which the database in `directory` has to be opened.
    ///
    /// @throws UnknownFormatException when it has a table that this release does not know
    static List<Table> tablesIn(Path directory) throws RocksDBException {
        Set<Table> tables = EnumSet.allOf(Table.class);
        tables.removeIf(table -> !table.isOfFirstFormat());
        if (Files.exists(directory.resolve("CURRENT"))) {
            try (var defaults = new Options()) {
                for (byte[] name : RocksDB.listColumnFamilies(defaults, directory.toString())) {
                    if (!Arrays.equals(name, RocksDB.DEFAULT_COLUMN_FAMILY)) {
                        tables.add(table(new String(name, StandardCharsets.UTF_8)));
                    }
                }
            }
        }
        return List.copyOf(tables);
    }

    private static Table table(String label) {
        return Arrays.stream(Table.values())
                .filter(table -> table.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new UnknownFormatException(label));
    }

    static List<ColumnFamilyDescriptor> descriptors(List<Table> tables, RocksOptions options) {
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        descriptors.add(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, options.defaultFamily()));
        tables.forEach(table -> descriptors.add(descriptor(table, options)));
        return descriptors;
    }

    private static ColumnFamilyDescriptor descriptor(Table table, RocksOptions options) {
        byte[] name = table.label().getBytes(StandardCharsets.UTF_8);
        return new ColumnFamilyDescriptor(name, options.family(table));
    }

    /// Null if nothing was ever written to `table`, and it is not of the first format.
    @Nullable Family find(Table table) {
        return byTable.get(table);
    }

    /// The family of a table that exists.
    ColumnFamilyHandle of(Table table) {
        return Objects.requireNonNull(find(table)).handle();
    }

    /// The family to read `table` from: the empty default one while the table does not exist.
    ColumnFamilyHandle toRead(Table table) {
        Family family = find(table);
        return family == null ? defaultFamily : family.handle();
    }

    /// Creates the family of `table`, unless it exists.
    synchronized Family create(Table table) throws RocksDBException {
        Family family = find(table);
        if (family == null) {
            family = new Family(database.createColumnFamily(descriptor(table, options)));
            Map<Table, Family> more = new EnumMap<>(byTable);
            more.put(table, family);
            byTable = more;
        }
        return family;
    }

    /// Flushes all families atomically. None is created meanwhile, because the flush would leave
    /// out its part of a batch.
    synchronized void flush(FlushOptions how) throws RocksDBException {
        database.flush(how, all());
    }

    /// Begins with a flush, and so needs the same guard.
    synchronized void checkpoint(Path directory) throws RocksDBException {
        try (Checkpoint checkpoint = Checkpoint.create(database)) {
            checkpoint.createCheckpoint(directory.toString());
        }
    }

    List<Table> tables() {
        return List.copyOf(byTable.keySet());
    }

    List<ColumnFamilyHandle> all() {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        handles.add(defaultFamily);
        byTable.values().forEach(family -> handles.add(family.handle()));
        return handles;
    }

    @Override
    public void close() {
        all().forEach(ColumnFamilyHandle::close);
    }
}
