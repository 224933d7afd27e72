package io.leme.store.mvcc.revision;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The value of a row in the table `past`: a superseded version, stored under its [PastKey]. The
/// value of a version is also in the event that created it, so the row can omit it as long as that
/// event is kept. Old versions are read rarely, and rows without values make puts cheap.
///
/// Row, version 1: an octet, which is 0 if the value is in the event at (mod, sub revision) and 1
/// if it is in the row; then the row of the [StoredVersion], without or with its value.
///
/// Version 2 adds the octet 2, for a value in the [ValueTable]. The header of the [StoredVersion]
/// and the length of the value in base 128 follow.
public final class PastRow {
    private static final int IN_EVENT = 0;
    private static final int IN_ROW = 1;
    private static final int SEPARATE = 2;

    private PastRow() {}

    /// The smallest row for a version.
    ///
    /// @param isEventStored whether its event is already stored, and is kept until
    ///   [io.leme.store.mvcc.compaction.CompactionSweep] has copied the value into the row
    public static Bytes of(StoredVersion version, boolean isEventStored) {
        if (version.hasSeparateValue()) {
            return row(SEPARATE, version);
        }
        return isEventStored ? row(IN_EVENT, version.withValue(Bytes.EMPTY)) : row(IN_ROW, version);
    }

    private static Bytes row(int kind, StoredVersion version) {
        var row = new ArrayOutput(1 + version.headerBytes());
        row.octet(kind);
        version.writeHeaderTo(row);
        return version.withTail(row).toBytes();
    }

    /// Whether the value is in the event that created the version, and nowhere else.
    public static boolean needsEvent(ByteBuffer row) {
        return row.get(row.position()) == IN_EVENT;
    }

    /// Decodes only the mod revision, to check visibility.
    public static long modOf(ByteBuffer row) {
        var input = new ByteInput(row.duplicate());
        input.octet();
        return input.varint();
    }

    /// Decodes only the sub revision.
    public static long subOf(ByteBuffer row) {
        var input = new ByteInput(row.duplicate());
        input.octet();
        input.varint();
        return input.varint();
    }

    /// Decodes the version with its value, which may have to be read from `rows`. No sweep may have
    /// changed `rows` since `row` was read.
    public static StoredVersion version(ByteBuffer row, Reader rows) {
        StoredVersion version = decode(row.duplicate(), rows);
        if (version == null) {
            throw new IllegalStateException(
                    "the event at %d.%d is gone, but a past version needs it"
                            .formatted(modOf(row), subOf(row)));
        }
        return version;
    }

    /// Decodes the version at a cursor, also if `rows` is not a snapshot. A sweep may then have
    /// removed the event since the cursor was opened. It copies the value into the row first, so
    /// the row is read again.
    public static StoredVersion versionAt(Cursor past, Reader rows) {
        StoredVersion version = decode(past.value(), rows);
        if (version != null) {
            return version;
        }
        Bytes row = rows.get(Table.PAST, past.key());
        return version(Objects.requireNonNull(row, "a past version is gone").toBuffer(), rows);
    }

    /// Null if the value is in an event that `rows` does not have.
    private static @Nullable StoredVersion decode(ByteBuffer row, Reader rows) {
        var input = new ByteInput(row);
        int kind = input.octet();
        StoredVersion version = StoredVersion.read(input, kind == SEPARATE, rows);
        return switch (kind) {
            case IN_EVENT -> withValueOfEvent(version, rows);
            case IN_ROW, SEPARATE -> version;
            default -> throw new MalformedBytesException("unknown kind of past version " + kind);
        };
    }

    private static @Nullable StoredVersion withValueOfEvent(StoredVersion version, Reader rows) {
        Bytes key = EventRow.key(version.mod(), version.sub());
        Bytes event = rows.get(Table.REVISIONS, key);
        return event == null
                ? null
                : version.withValue(EventRow.version(key, event.toBuffer(), rows).value());
    }
}
