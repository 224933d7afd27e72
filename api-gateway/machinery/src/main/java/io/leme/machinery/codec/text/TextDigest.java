package io.leme.machinery.codec.text;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// The SHA-256 of a text, which stands for the text without keeping it in memory.
record TextDigest(long first, long second, long third, long fourth) {
    static TextDigest of(byte[] text, int from, int to) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            sha.update(text, from, to - from);
            ByteBuffer bytes = ByteBuffer.wrap(sha.digest());
            return new TextDigest(
                    bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
