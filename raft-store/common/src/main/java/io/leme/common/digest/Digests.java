package io.leme.common.digest;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Creates the message digests that every Java runtime has.
public final class Digests {
    private Digests() {}

    public static MessageDigest md5() {
        return of("MD5");
    }

    public static MessageDigest sha1() {
        return of("SHA-1");
    }

    public static MessageDigest sha256() {
        return of("SHA-256");
    }

    public static String sha256Hex(byte[] bytes) {
        return HexFormat.of().formatHex(sha256().digest(bytes));
    }

    public static String sha256Hex(String text) {
        return sha256Hex(text.getBytes(StandardCharsets.UTF_8));
    }

    public static MessageDigest sha512() {
        return of("SHA-512");
    }

    private static MessageDigest of(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java has " + algorithm, missing);
        }
    }
}
