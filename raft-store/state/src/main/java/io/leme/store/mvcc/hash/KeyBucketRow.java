package io.leme.store.mvcc.hash;

import io.leme.store.base.ArrayOutput;
import io.leme.store.base.ByteOutput;
import io.leme.store.base.Bytes;
import io.leme.store.base.CountingOutput;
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
                () -> message(key, version));
    }

    /// @param valueBytes the [#messageBytes] of the version
    static KeyBucketRow put(long revision, long sub, int valueBytes, Supplier<Bytes> message) {
        return new KeyBucketRow(key(revision, sub, false), valueBytes, message);
    }

    static KeyBucketRow deletion(long revision, long sub, Bytes key) {
        Bytes message = message(key, new StoredVersion(0, 0, 0, 0, 0, Bytes.EMPTY));
        return new KeyBucketRow(key(revision, sub, true), message.length(), () -> message);
    }

    /// A revision as etcd stores it, also in other buckets.
    public static Bytes revision(long revision) {
        return key(revision, 0, false);
    }

    /// Does not read a separate value.
    static int messageBytes(Bytes key, StoredVersion version) {
        return fieldBytes(key.length())
                + key.length()
                + fieldBytes(version.create())
                + fieldBytes(version.mod())
                + fieldBytes(version.version())
                + fieldBytes(version.valueBytes())
                + version.valueBytes()
                + fieldBytes(version.lease());
    }

    /// The size of a tag with a number or a length, which is left out if it is zero.
    private static int fieldBytes(long number) {
        return number == 0 ? 0 : 1 + CountingOutput.varintSize(number);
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

    static Bytes message(Bytes key, StoredVersion version) {
        var message = new ArrayOutput(messageBytes(key, version));
        bytesField(message, 1, key);
        varintField(message, 2, version.create());
        varintField(message, 3, version.mod());
        varintField(message, 4, version.version());
        bytesField(message, 5, version.value());
        varintField(message, 6, version.lease());
        return message.toBytes();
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
