package io.leme.store.mvcc.revision;

import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import org.jspecify.annotations.Nullable;

/// A value in the [ValueTable], which is read when it is first needed. Used by one thread at a
/// time.
final class SeparateValue implements StoredValue {
    private final Reader rows;
    private final long mod;
    private final long sub;
    private final int length;
    private @Nullable Bytes bytes;

    private SeparateValue(Reader rows, long mod, long sub, int length, @Nullable Bytes bytes) {
        this.rows = rows;
        this.mod = mod;
        this.sub = sub;
        this.length = length;
        this.bytes = bytes;
    }

    /// Decodes the end of a row that refers to the value: its length.
    static SeparateValue read(ByteInput row, long mod, long sub, Reader rows) {
        int length = Math.toIntExact(row.varint());
        row.end();
        return new SeparateValue(rows, mod, sub, length, null);
    }

    /// A value that was just written to `rows`.
    static SeparateValue written(Bytes value, long mod, long sub, Reader rows) {
        return new SeparateValue(rows, mod, sub, value.length(), value);
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public Bytes bytes() {
        Bytes value = bytes;
        if (value == null) {
            value = rows.get(Table.VALUES, EventRow.key(mod, sub));
            if (value == null || value.length() != length) {
                throw new IllegalStateException(
                        "the value of %d bytes at %d.%d is gone, but a version needs it"
                                .formatted(length, mod, sub));
            }
            bytes = value;
        }
        return value;
    }
}
