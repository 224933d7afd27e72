package io.leme.store.storage.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// Reads [Table#META] from a copy of a state that lacks the files of the other tables, and so takes
/// almost no room.
public final class MetaFiles implements Reader {
    private static final byte[] FAMILY = Table.META.label().getBytes(UTF_8);

    private final Map<Bytes, Bytes> rows = new HashMap<>();

    /// Whether this file of a copy is needed.
    public static boolean includes(Path file) {
        if (!TableFile.isNamed(file.toString())) {
            return true;
        }
        RocksOptions.loadLibrary();
        try (var options = new Options();
                var reader = new SstFileReader(options)) {
            reader.open(file.toString());
            return Arrays.equals(reader.getTableProperties().getColumnFamilyName(), FAMILY);
        } catch (RocksDBException e) {
            throw RocksFailures.translate("cannot read " + file.getFileName(), e);
        }
    }

    public MetaFiles(Path directory) {
        RocksOptions.loadLibrary();
        var families =
                List.of(
                        new ColumnFamilyDescriptor("default".getBytes(UTF_8)),
                        new ColumnFamilyDescriptor(FAMILY));
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var database = RocksDB.openReadOnly(directory.toString(), families, handles);
                var cursor = database.newIterator(handles.getLast())) {
            for (cursor.seekToFirst(); cursor.isValid(); cursor.next()) {
                rows.put(Bytes.wrap(cursor.key()), Bytes.wrap(cursor.value()));
            }
            cursor.status();
        } catch (RocksDBException e) {
            throw RocksFailures.translate("cannot read the state", e);
        }
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        return table == Table.META ? rows.get(key) : null;
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        throw new UnsupportedOperationException("these rows are read by their keys");
    }
}
