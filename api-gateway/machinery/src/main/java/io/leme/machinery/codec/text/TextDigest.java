package io.leme.machinery.codec.text;

import io.leme.common.digest.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/// The SHA-256 of a text, which stands for the text without keeping it in memory.
record TextDigest(long first, long second, long third, long fourth) {
    static TextDigest of(byte[] text, int from, int to) {
        MessageDigest sha = Digests.sha256();
        sha.update(text, from, to - from);
        ByteBuffer bytes = ByteBuffer.wrap(sha.digest());
        return new TextDigest(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }
}
