package io.leme.store.storage;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Reads rows of tables.
public interface Reader {
    /// The value of `key`, or null if the table has no such row.
    @Nullable Bytes get(Table table, Bytes key);

    /// The rows with `from <= key < until`, in key order; no upper bound when `until` is null. The
    /// caller closes it.
    Cursor cursor(Table table, Bytes from, @Nullable Bytes until);

    /// The same rows, for a caller that reads many of them once, and does not seek. A snapshot then
    /// reads ahead, and leaves its cache to the rows that others need.
    default Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
        return cursor(table, from, until);
    }

    /// The same rows from the last to the first.
    default Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        throw new UnsupportedOperationException("these rows are not read in reverse");
    }

    /// Visits the rows of [Table#META] whose keys begin with `prefix`, in key order.
    ///
    /// @param visitor gets the rest of the key, and the value
    default void forEachMeta(Bytes prefix, BiConsumer<ByteInput, ByteInput> visitor) {
        try (Cursor rows = cursor(Table.META, prefix, KeyInterval.ofPrefix(prefix).end())) {
            while (rows.next()) {
                var key = new ByteInput(rows.key());
                key.skip(prefix.length());
                visitor.accept(key, new ByteInput(rows.value()));
            }
        }
    }
}
