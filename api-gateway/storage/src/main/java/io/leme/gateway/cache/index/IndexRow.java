package io.leme.gateway.cache.index;

import io.leme.machinery.codec.ApiObject;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// What an index knows of one object, or the mark of a deleted one.
///
/// @param version 0 for a mark
/// @param bytes length of its JSON
/// @param termsRevision since which it has had these terms, or has been deleted
/// @param terms sorted
@SuppressWarnings("ArrayRecordComponent") // Nobody compares rows.
record IndexRow(long version, int bytes, long termsRevision, long[] terms) {
    static final IndexRow NONE = new IndexRow(0, 0, 0, new long[0]);

    private static final int HEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    static IndexRow of(ApiObject object, IndexTerms terms) {
        long version = object.resourceVersion();
        return new IndexRow(version, object.jsonLength(), version, terms.of(object));
    }

    /// The value of a row or a posting that was removed.
    static byte[] mark(long revision) {
        return ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
    }

    /// Whether the value of a row or a posting says that it was removed up to a revision.
    static boolean isRemovedAt(byte[] value, long revision) {
        return value.length == Long.BYTES && ByteBuffer.wrap(value).getLong() <= revision;
    }

    static IndexRow decode(byte @Nullable [] value) {
        if (value == null) {
            return NONE;
        }
        ByteBuffer in = ByteBuffer.wrap(value);
        long termsRevision = in.getLong();
        if (!in.hasRemaining()) {
            return new IndexRow(0, 0, termsRevision, NONE.terms);
        }
        var row =
                new IndexRow(
                        in.getLong(),
                        in.getInt(),
                        termsRevision,
                        new long[in.remaining() / Long.BYTES]);
        in.asLongBuffer().get(row.terms);
        return row;
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + Long.BYTES * terms.length);
        out.putLong(termsRevision).putLong(version).putInt(bytes).asLongBuffer().put(terms);
        return out.array();
    }

    boolean exists() {
        return version > 0;
    }

    boolean has(long term) {
        return Arrays.binarySearch(terms, term) >= 0;
    }

    IndexRow with(long term) {
        long[] more =
                LongStream.concat(Arrays.stream(terms), LongStream.of(term)).sorted().toArray();
        return new IndexRow(version, bytes, termsRevision, more);
    }

    /// This row as the successor of another one.
    IndexRow after(IndexRow earlier) {
        return earlier.exists() && Arrays.equals(terms, earlier.terms)
                ? new IndexRow(version, bytes, earlier.termsRevision, terms)
                : this;
    }
}
