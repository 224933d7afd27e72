package io.leme.gateway.cache.index;

import io.leme.gateway.storage.StoredType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The keys of one index in the database: its id, a table, and the parts of a key of that table.
///
/// @param id not negative, and new for each index, so that none finds the keys of an earlier one
record IndexKeys(long id) {
    static final byte[] NO_PATH = {};

    /// The length of the id and the table.
    static final int PREFIX_BYTES = Long.BYTES + 1;

    enum Table {
        /// The [IndexProgress].
        PROGRESS,

        /// The store's lineage.
        LINEAGE,

        /// The bytes of the objects of each namespace.
        USAGE,

        /// The row of each path.
        ROWS,

        /// A term and a path.
        POSTINGS,

        /// The revision and the key of each mark, in the order in which they are purged.
        MARKS
    }

    /// The key of the [IndexHeader] of this index.
    byte[] header(StoredType type) {
        return headers(type, "\0" + id);
    }

    /// A key among the headers of a type, which are from the suffix `""` to `"\1"`. Version 1 had
    /// one header for each type, without a suffix.
    static byte[] headers(StoredType type, String suffix) {
        return new IndexKeys(-1).of(Table.PROGRESS, type.keyPrefix() + suffix);
    }

    byte[] of(Table table, String text) {
        return of(table, text.getBytes(StandardCharsets.UTF_8));
    }

    byte[] of(Table table, byte[] rest) {
        return begin(table, rest.length).put(rest).array();
    }

    byte[] of(Table table, long number, byte[] rest) {
        return begin(table, Long.BYTES + rest.length).putLong(number).put(rest).array();
    }

    /// The first key after those of a table.
    byte[] endOf(Table table) {
        byte[] end = of(table, NO_PATH);
        end[Long.BYTES]++;
        return end;
    }

    @SuppressWarnings("EnumOrdinal") // The header has the version of the format.
    private ByteBuffer begin(Table table, int restBytes) {
        return ByteBuffer.allocate(PREFIX_BYTES + restBytes)
                .putLong(id)
                .put((byte) table.ordinal());
    }

    /// The text at the end of a key.
    static String text(byte[] key, int from) {
        return new String(key, from, key.length - from, StandardCharsets.UTF_8);
    }
}
