package io.leme.store.mvcc.revision;

import static io.leme.store.base.CountingOutput.varintSize;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteInput;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.CommandAuthor;
import io.leme.store.storage.Reader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A row of the table `revs`, which holds all events in the order of their revisions.
///
/// Key, version 1: revision and sub revision, 8 bytes each. Value: the kind (0 put, 1 delete), the
/// key with its length, and for a put the create revision, version and lease (base-128), followed
/// by the value up to the end of the row.
///
/// Version 2 adds the kind 2: a put whose value is in the [ValueTable]. Its row ends with the
/// length of the value in base 128.
///
/// Version 3 lets the row of the first event of a revision begin with its [RevisionStamp]: the
/// octet 3, the time and the bytes of history (base-128), and the author with its length. A row of
/// version 1 or 2 follows. So a stamp costs no row of its own, and is removed with its events.
public final class EventRow {
    private static final int PUT = 0;
    private static final int DELETE = 1;
    private static final int SEPARATE_PUT = 2;
    private static final int STAMP = 3;

    private EventRow() {}

    public static Bytes key(long revision, long sub) {
        var key = new ArrayOutput(2 * Long.BYTES);
        key.fixed64(revision);
        key.fixed64(sub);
        return key.toBytes();
    }

    /// The lowest possible row key of `revision`.
    public static Bytes firstOf(long revision) {
        return key(revision, 0);
    }

    public static long revisionOf(Bytes rowKey) {
        return new ByteInput(rowKey).fixed64();
    }

    public static long subOf(Bytes rowKey) {
        var key = new ByteInput(rowKey);
        key.fixed64();
        return key.fixed64();
    }

    public static Bytes put(Bytes key, StoredVersion version) {
        return put(key, version, null).toBytes();
    }

    /// Encodes the row of a put without copying the value.
    public static ByteSource put(Bytes key, StoredVersion version, @Nullable RevisionStamp stamp) {
        var row =
                begin(
                        stamp,
                        headerBytes(key)
                                + varintSize(version.create())
                                + varintSize(version.version())
                                + varintSize(version.lease()));
        row.octet(version.hasSeparateValue() ? SEPARATE_PUT : PUT);
        row.sized(key);
        row.varint(version.create());
        row.varint(version.version());
        row.varint(version.lease());
        return version.withTail(row);
    }

    /// Size of the kind, and of the key with its length.
    private static int headerBytes(Bytes key) {
        return 1 + varintSize(key.length()) + key.length();
    }

    public static Bytes delete(Bytes key) {
        return delete(key, null);
    }

    public static Bytes delete(Bytes key, @Nullable RevisionStamp stamp) {
        var row = begin(stamp, headerBytes(key));
        row.octet(DELETE);
        row.sized(key);
        return row.toBytes();
    }

    /// Begins a row that has room for exactly `eventBytes` more.
    private static ArrayOutput begin(@Nullable RevisionStamp stamp, int eventBytes) {
        if (stamp == null) {
            return new ArrayOutput(eventBytes);
        }
        Bytes author = stamp.author().encoded();
        var row =
                new ArrayOutput(
                        headerBytes(author)
                                + varintSize(stamp.timeMillis())
                                + varintSize(stamp.historyBytes())
                                + eventBytes);
        row.octet(STAMP);
        row.varint(stamp.timeMillis());
        row.varint(stamp.historyBytes());
        row.sized(author);
        return row;
    }

    /// The stamp of the revision, if this is its first event and it has one.
    public static @Nullable RevisionStamp stampOf(long revision, ByteBuffer row) {
        if (row.get(row.position()) != STAMP) {
            return null;
        }
        var input = new ByteInput(row.duplicate());
        input.octet();
        long timeMillis = input.varint();
        long historyBytes = input.varint();
        return new RevisionStamp(
                revision, timeMillis, new CommandAuthor(input.sized()), historyBytes);
    }

    /// The row without its stamp, in a buffer of its own that shares the bytes.
    public static ByteBuffer withoutStamp(ByteBuffer row) {
        ByteBuffer event = row.duplicate();
        if (event.get(event.position()) == STAMP) {
            var input = new ByteInput(event);
            input.octet();
            var _ = input.varint();
            var _ = input.varint();
            input.skip(input.count());
        }
        return event;
    }

    /// Decodes only the key, so that callers can filter events cheaply.
    public static Bytes keyOf(ByteBuffer row) {
        var input = new ByteInput(withoutStamp(row));
        input.octet();
        return input.sized();
    }

    /// Returns whether the event created its key.
    public static boolean createsKey(ByteBuffer row) {
        var input = new ByteInput(withoutStamp(row));
        if (input.octet() == DELETE) {
            return false;
        }
        input.skip(input.count());
        var _ = input.varint();
        return input.varint() == 1;
    }

    public static boolean isDelete(ByteBuffer row) {
        return withoutStamp(row).get() == DELETE;
    }

    /// Whether the row refers to the [ValueTable].
    public static boolean isSeparate(ByteBuffer row) {
        return withoutStamp(row).get() == SEPARATE_PUT;
    }

    /// The version after the event; for a deletion only mod and sub revision are set.
    ///
    /// @param rows from which a separate value is read when it is needed
    public static StoredVersion version(Bytes rowKey, ByteBuffer row, Reader rows) {
        long revision = revisionOf(rowKey);
        long sub = subOf(rowKey);
        var input = new ByteInput(withoutStamp(row));
        int kind = input.octet();
        input.skip(input.count());
        return switch (kind) {
            case PUT, SEPARATE_PUT ->
                    StoredVersion.read(revision, sub, input, kind == SEPARATE_PUT, rows);
            case DELETE -> new StoredVersion(revision, sub, 0, 0, 0, Bytes.EMPTY);
            default -> throw new MalformedBytesException("unknown kind of event " + kind);
        };
    }
}
