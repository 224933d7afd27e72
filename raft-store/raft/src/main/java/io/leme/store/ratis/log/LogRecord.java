package io.leme.store.ratis.log;

import io.leme.store.ratis.config.RatisSettings;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/// A record of a segment file: the length of its entry as a varint, the entry, and a CRC-32C of
/// both. An entry is a protobuf message that begins with its term (field 1) and its index (field
/// 2); each is left out when it is zero.
///
/// @param end where the next record begins in the buffer
/// @param entry a view of the buffer
record LogRecord(long term, long index, int end, ByteBuffer entry) {
    static final int CHECKSUM_BYTES = Integer.BYTES;

    private static final int TERM_TAG = 1 << 3;
    private static final int INDEX_TAG = 2 << 3;

    /// The intact record that begins at `at`, if there is one.
    static Optional<LogRecord> at(ByteBuffer bytes, int at) {
        ByteBuffer in = bytes.duplicate().position(at);
        long length = varint(in);
        if (length < 1
                || length > RatisSettings.MAX_ENTRY_BYTES
                || length + CHECKSUM_BYTES > in.remaining()) {
            return Optional.empty();
        }
        int checksumAt = in.position() + (int) length;
        ByteBuffer entry = in.slice(in.position(), (int) length);
        // A cheap check before the checksum of the whole entry.
        if (entry.get(0) != TERM_TAG && entry.get(0) != INDEX_TAG) {
            return Optional.empty();
        }
        CRC32C crc = new CRC32C();
        crc.update(in.limit(checksumAt).position(at));
        if ((int) crc.getValue() != bytes.getInt(checksumAt)) {
            return Optional.empty();
        }
        return Optional.of(
                new LogRecord(
                        field(TERM_TAG, entry),
                        field(INDEX_TAG, entry),
                        checksumAt + CHECKSUM_BYTES,
                        entry.rewind()));
    }

    /// The next field of `entry` if it has this tag, otherwise 0.
    private static long field(int tag, ByteBuffer entry) {
        if (entry.hasRemaining() && entry.get(entry.position()) == tag) {
            entry.get();
            return varint(entry);
        }
        return 0;
    }

    /// The next varint, or -1 if there is none.
    static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }
}
