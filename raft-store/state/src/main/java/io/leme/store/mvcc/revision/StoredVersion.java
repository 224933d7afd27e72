package io.leme.store.mvcc.revision;

import static io.leme.store.base.CountingOutput.varintSize;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.storage.Reader;
import java.nio.ByteBuffer;

/// One version of a key, and its row in the table `live` while it is the latest one. A superseded
/// version is stored as a [PastRow].
///
/// Row, version 1: the header, which is mod revision, sub revision, create revision, version and
/// lease, all base-128, followed by the value up to the end of the row.
///
/// Row, version 2, for a value in the [ValueTable]: a zero octet, with which no mod revision
/// begins, the header, and the length of the value in base 128.
///
/// @param sub position among the changes of one revision, from 0
public record StoredVersion(
        long mod, long sub, long create, long version, long lease, StoredValue stored) {
    private static final int SEPARATE = 0;

    /// A version with its value in its rows.
    public StoredVersion(long mod, long sub, long create, long version, long lease, Bytes value) {
        this(mod, sub, create, version, lease, new StoredValue.Inline(value));
    }

    /// As [StoredValue#bytes], this may read a row.
    public Bytes value() {
        return stored.bytes();
    }

    public int valueBytes() {
        return stored.length();
    }

    public boolean hasSeparateValue() {
        return stored instanceof SeparateValue;
    }

    /// Whether [#value] never reads a row.
    public boolean hasInlineValue() {
        return stored instanceof StoredValue.Inline;
    }

    public Bytes toRow() {
        return toSharedRow().toBytes();
    }

    /// Does not copy the value.
    public ByteSource toSharedRow() {
        boolean separate = hasSeparateValue();
        var row = new ArrayOutput((separate ? 1 : 0) + headerBytes());
        if (separate) {
            row.octet(SEPARATE);
        }
        writeHeaderTo(row);
        return withTail(row);
    }

    /// Writes everything but the value.
    void writeHeaderTo(ArrayOutput row) {
        row.varint(mod);
        row.varint(sub);
        row.varint(create);
        row.varint(version);
        row.varint(lease);
    }

    int headerBytes() {
        return varintSize(mod)
                + varintSize(sub)
                + varintSize(create)
                + varintSize(version)
                + varintSize(lease);
    }

    /// Ends a row with the value, or with the length of a separate one.
    ByteSource withTail(ArrayOutput head) {
        if (hasSeparateValue()) {
            head.varint(valueBytes());
            return head.toBytes();
        }
        return valueBytes() == 0
                ? head.toBytes()
                : new ByteSource.Concatenation(head.toBytes(), value());
    }

    /// @param rows from which a separate value is read when it is needed
    public static StoredVersion of(Bytes row, Reader rows) {
        return of(ByteBuffer.wrap(row.unsafeArray()), rows);
    }

    /// @param rows from which a separate value is read when it is needed
    public static StoredVersion of(ByteBuffer row, Reader rows) {
        boolean separate = isSeparate(row);
        return read(header(row), separate, rows);
    }

    /// Decodes a row of version 1 without its value.
    ///
    /// @param rows must have the event of the version for as long as the value may be needed
    public static StoredVersion withValueInEvent(ByteBuffer row, Reader rows) {
        var input = new ByteInput(row);
        long mod = input.varint();
        long sub = input.varint();
        long create = input.varint();
        long version = input.varint();
        long lease = input.varint();
        var value = new StoredValue.InEvent(rows, mod, sub, input.remaining());
        return new StoredVersion(mod, sub, create, version, lease, value);
    }

    /// Decodes a header, and the end of the row after it.
    static StoredVersion read(ByteInput row, boolean separate, Reader rows) {
        long mod = row.varint();
        long sub = row.varint();
        return read(mod, sub, row, separate, rows);
    }

    /// Decodes a row from its create revision on.
    static StoredVersion read(long mod, long sub, ByteInput row, boolean separate, Reader rows) {
        long create = row.varint();
        long version = row.varint();
        long lease = row.varint();
        StoredValue value =
                separate
                        ? SeparateValue.read(row, mod, sub, rows)
                        : new StoredValue.Inline(row.rest());
        return new StoredVersion(mod, sub, create, version, lease, value);
    }

    /// Whether a row of `live` refers to the [ValueTable].
    public static boolean isSeparate(ByteBuffer row) {
        return row.hasRemaining() && row.get(row.position()) == SEPARATE;
    }

    /// Moves `row` to its header, and returns an input that reads from there.
    public static ByteInput header(ByteBuffer row) {
        var input = new ByteInput(row);
        if (isSeparate(row)) {
            input.skip(1);
        }
        return input;
    }

    /// Passes the version in `row` to `sink` without copying the value.
    public static void passTo(Bytes key, ByteBuffer row, Reader rows, KeySink sink) {
        if (isSeparate(row)) {
            sink.take(key, of(row, rows));
            return;
        }
        ByteInput input = new ByteInput(row);
        long mod = input.varint();
        input.varint(); // the sub revision
        long create = input.varint();
        long version = input.varint();
        long lease = input.varint();
        sink.take(key, row, create, mod, version, lease);
    }

    /// Decodes only the mod revision, to check visibility.
    public static long modOf(ByteBuffer row) {
        return header(row).varint();
    }

    /// The same version with `other` as the value in its rows.
    public StoredVersion withValue(Bytes other) {
        return new StoredVersion(mod, sub, create, version, lease, other);
    }

    public VersionedKeyValue toKeyValue(Bytes key) {
        return new VersionedKeyValue(key, value(), create, mod, version, lease);
    }
}
