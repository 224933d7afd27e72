package io.leme.store.storage;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import org.jspecify.annotations.Nullable;

/// The version number of the row layouts, stored as a row: key `format` of [Table#META], the number
/// in base 128. States written before this row existed have format 1.
///
/// A state begins in format 1, and a replicated command raises the number. Each format adds layouts
/// to those of the earlier ones, so no row has to be rewritten then.
public final class StateFormat {
    public static final int FIRST = 1;

    /// Large values are stored once, in [Table#VALUES].
    public static final int SEPARATE_VALUES = 2;

    /// Revisions have a time and an author, which log entries carry.
    public static final int STAMPS = 3;

    /// The time of the state can be set back. A state gets this format only when it needs that.
    public static final int TIME_LIMITS = 4;

    /// The cluster follows another one, or has done so. No other state gets this format.
    public static final int FOLLOWING = 5;

    /// A standby keeps notes about its source, and stages a snapshot before it drops its copy.
    public static final int STAGED_SNAPSHOTS = 6;

    /// One revision may delete more than fits into memory. A state gets this format only when a
    /// client asks for that.
    public static final int LARGE_DELETIONS = 7;

    /// Key spaces are counted, and commands carry their limits. A state gets this format with the
    /// first put for a space.
    public static final int SPACES = 8;

    /// The highest format that this release knows.
    public static final int LATEST = SPACES;

    /// Stands in for the format while a [SplitBatch] is written. No release may use this number.
    public static final int UNFINISHED = 127;

    static final Bytes KEY = Bytes.utf8("format");

    private StateFormat() {}

    public static long of(Reader rows) {
        Bytes row = rows.get(Table.META, KEY);
        return row == null ? FIRST : new ByteInput(row).varint();
    }

    /// Wraps `rows` to answer reads of the format from memory, because each large put reads it.
    ///
    /// @param format that of `rows`
    public static Reader known(Reader rows, long format) {
        return new Reader() {
            @Override
            public @Nullable Bytes get(Table table, Bytes key) {
                return table == Table.META && key.equals(KEY) ? row(format) : rows.get(table, key);
            }

            @Override
            public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
                return rows.reverseCursor(table, from, until);
            }

            @Override
            public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
                return rows.cursor(table, from, until);
            }
        };
    }

    /// Checks the format, and writes the number if it is missing, so that later releases can tell
    /// what they read.
    ///
    /// @throws UnknownFormatException when this release does not know the format of the state
    public static void checkAndWrite(Backend backend) {
        check(backend);
        if (backend.get(Table.META, KEY) == null) {
            Batch batch = backend.newBatch();
            batch.put(Table.META, KEY, row(FIRST));
            backend.write(batch);
        }
    }

    /// @throws UnknownFormatException when this release does not know the format of the state
    public static void check(Reader rows) {
        requireKnown(of(rows));
    }

    /// Raises the format; does nothing if it is that high already.
    ///
    /// @throws UnknownFormatException when this release does not know `format`
    public static void raise(IndexedBatch rows, long format) {
        requireKnown(format);
        if (format > of(rows)) {
            rows.put(Table.META, KEY, row(format));
        }
    }

    private static void requireKnown(long format) {
        if (format < FIRST || format > LATEST) {
            throw new UnknownFormatException(format);
        }
    }

    static Bytes row(long format) {
        var row = new ArrayOutput(Byte.BYTES);
        row.varint(format);
        return row.toBytes();
    }
}
