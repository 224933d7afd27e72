package io.leme.gateway.encryption.cipher;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// A random nonce, then AES-GCM, which authenticates the key of the value in the store too.
///
/// A nonce has only 96 bits, so one key may encrypt at most 2^32 values. With a seed there is no
/// such limit: 32 more random bytes stand before the nonce, from which each value derives its key.
public final class AesGcm implements ValueCipher {
    public static final int SEED_BYTES = 32;

    /// Of AES, in bytes.
    public static final List<Integer> KEY_SIZES = List.of(16, 24, 32);

    private static final int INFO_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final String HMAC = "HmacSHA256";

    private final CipherPool ciphers = new CipherPool("AES/GCM/NoPadding");
    private final KeySource keys;
    private final int infoBytes;
    private final SecureRandom random;

    /// The key of a value.
    private interface KeySource {
        SecretKeySpec of(byte[] stored) throws GeneralSecurityException;
    }

    private AesGcm(KeySource keys, int infoBytes, SecureRandom random) {
        this.keys = keys;
        this.infoBytes = infoBytes;
        this.random = random;
    }

    /// @param secret of 16, 24 or 32 bytes
    public static AesGcm withKey(byte[] secret, SecureRandom random) {
        var key = new SecretKeySpec(secret, "AES");
        return new AesGcm(_ -> key, 0, random);
    }

    /// @param seed of at least [#SEED_BYTES]
    public static AesGcm withSeed(byte[] seed, SecureRandom random) {
        var key = new SecretKeySpec(seed, HMAC);
        return new AesGcm(stored -> expand(key, stored), INFO_BYTES, random);
    }

    /// The first block of HKDF-Expand with SHA-256, as in RFC 5869.
    private static SecretKeySpec expand(SecretKeySpec seed, byte[] info)
            throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(seed);
        mac.update(info, 0, INFO_BYTES);
        mac.update((byte) 1);
        return new SecretKeySpec(mac.doFinal(), "AES");
    }

    @Override
    public byte[] encrypt(String key, byte[] plain) {
        int head = infoBytes + NONCE_BYTES;
        byte[] stored = ValueCipher.withNonce(head + plain.length + TAG_BYTES, head, random);
        try {
            Cipher cipher = begin(Cipher.ENCRYPT_MODE, key, stored);
            cipher.doFinal(plain, 0, plain.length, stored, head);
            ciphers.release(cipher);
            return stored;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    @Override
    public byte[] decrypt(String key, byte[] stored) throws IOException {
        int start = infoBytes + NONCE_BYTES;
        ValueCipher.requireLength(stored.length - start, TAG_BYTES);
        try {
            Cipher cipher = begin(Cipher.DECRYPT_MODE, key, stored);
            byte[] plain = cipher.doFinal(stored, start, stored.length - start);
            ciphers.release(cipher);
            return plain;
        } catch (GeneralSecurityException e) {
            throw new IOException("cipher: message authentication failed", e);
        }
    }

    private Cipher begin(int mode, String key, byte[] stored) throws GeneralSecurityException {
        Cipher cipher = ciphers.take();
        var nonce = new GCMParameterSpec(TAG_BYTES * Byte.SIZE, stored, infoBytes, NONCE_BYTES);
        cipher.init(mode, keys.of(stored), nonce, random);
        cipher.updateAAD(key.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
