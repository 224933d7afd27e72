package io.leme.store.ratis.read;

import java.nio.ByteBuffer;

/// A follower's request for the read index: two longs, its member id and its term.
///
/// @param term the term in which the follower is: it may confirm the leadership
record ReadIndexRequest(long member, long term) {
    /// @throws IllegalArgumentException if these bytes are no request
    static ReadIndexRequest decode(byte[] bytes) {
        if (bytes.length != 2 * Long.BYTES) {
            throw new IllegalArgumentException("a read index request names a member and a term");
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return new ReadIndexRequest(fields.getLong(), fields.getLong());
    }

    byte[] encode() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(member).putLong(term).array();
    }
}
