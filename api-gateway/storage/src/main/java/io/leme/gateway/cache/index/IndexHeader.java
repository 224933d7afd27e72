package io.leme.gateway.cache.index;

import io.leme.gateway.storage.StoredType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// What an index is created with.
///
/// @param sealedSeed the seed of its terms, encrypted like the values of its type
/// @param fields the selectable fields that have terms
@SuppressWarnings("ArrayRecordComponent") // Nobody compares headers.
record IndexHeader(IndexKeys keys, byte[] sealedSeed, List<String> fields) {
    static final int SEED_BYTES = 32;

    /// An index of another version is built again. The id stays in front in all versions. Version 1
    /// had the same content, but could lack changes after a power cut.
    private static final int VERSION = 2;

    /// The key under which the seed is encrypted. No object has it.
    static String seedKey(StoredType type) {
        return type.keyPrefix() + "index/";
    }

    static IndexKeys keysOf(byte[] value) {
        return new IndexKeys(ByteBuffer.wrap(value).getLong());
    }

    /// Empty for another version.
    static Optional<IndexHeader> decode(byte[] value) {
        ByteBuffer in = ByteBuffer.wrap(value);
        var keys = new IndexKeys(in.getLong());
        if (in.getInt() != VERSION) {
            return Optional.empty();
        }
        byte[] sealed = new byte[in.getInt()];
        in.get(sealed);
        return Optional.of(
                new IndexHeader(
                        keys, sealed, IndexKeys.text(value, in.position()).lines().toList()));
    }

    byte[] encode() {
        byte[] names = String.join("\n", fields).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(
                        Long.BYTES + 2 * Integer.BYTES + sealedSeed.length + names.length)
                .putLong(keys.id())
                .putInt(VERSION)
                .putInt(sealedSeed.length)
                .put(sealedSeed)
                .put(names)
                .array();
    }
}
