package io.leme.store.mvcc.hash;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteOutput;
import io.leme.store.base.Bytes;
import io.leme.store.base.CountingOutput;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.function.Supplier;

/// A version of a key as etcd stores it in its bucket `key`.
///
/// The row key is 8 bytes of revision, `_`, 8 bytes of sub revision, and a `t` for a deletion. The
/// value is etcd's KeyValue message, which for a deletion holds only the key.
///
/// @param value may have to read from disk, so that callers who need only the size are faster
public record KeyBucketRow(Bytes key, int valueBytes, Supplier<Bytes> value) {
    static KeyBucketRow put(Bytes key, StoredVersion version) {
        return put(
                version.mod(),
                version.sub(),
                messageBytes(key, version),
                () -> version.toKeyValue(key));
    }

    /// @param valueBytes the [#messageBytes] of the version
    static KeyBucketRow put(
            long revision, long sub, int valueBytes, Supplier<VersionedKeyValue> version) {
        return new KeyBucketRow(
                key(revision, sub, false), valueBytes, () -> message(version.get(), valueBytes));
    }

    static KeyBucketRow deletion(long revision, long sub, Bytes key) {
        var kv = new VersionedKeyValue(key, Bytes.EMPTY, 0, 0, 0, 0);
        int valueBytes = messageBytes(kv);
        return new KeyBucketRow(
                key(revision, sub, true), valueBytes, () -> message(kv, valueBytes));
    }

    /// A revision as etcd stores it, also in other buckets.
    public static Bytes revision(long revision) {
        return key(revision, 0, false);
    }

    /// Does not read a separate value.
    static int messageBytes(Bytes key, StoredVersion version) {
        int length = version.valueBytes();
        int valueField = length == 0 ? 0 : 1 + CountingOutput.varintSize(length) + length;
        return messageBytes(version.withValue(Bytes.EMPTY).toKeyValue(key)) + valueField;
    }

    private static int messageBytes(VersionedKeyValue kv) {
        var size = new CountingOutput();
        write(kv, size);
        return Math.toIntExact(size.count());
    }

    private static Bytes key(long revision, long sub, boolean deletion) {
        var key = new ArrayOutput(2 * Long.BYTES + (deletion ? 2 : 1));
        key.fixed64(revision);
        key.octet('_');
        key.fixed64(sub);
        if (deletion) {
            key.octet('t');
        }
        return key.toBytes();
    }

    private static Bytes message(VersionedKeyValue kv, int sizeBytes) {
        var message = new ArrayOutput(sizeBytes);
        write(kv, message);
        return message.toBytes();
    }

    private static void write(VersionedKeyValue kv, ByteOutput message) {
        bytesField(message, 1, kv.key());
        varintField(message, 2, kv.createRevision());
        varintField(message, 3, kv.modRevision());
        varintField(message, 4, kv.version());
        bytesField(message, 5, kv.value());
        varintField(message, 6, kv.lease());
    }

    private static void bytesField(ByteOutput message, int field, Bytes value) {
        if (!value.isEmpty()) {
            message.octet(field << 3 | 2);
            message.sized(value);
        }
    }

    private static void varintField(ByteOutput message, int field, long value) {
        if (value != 0) {
            message.octet(field << 3);
            message.varint(value);
        }
    }
}
