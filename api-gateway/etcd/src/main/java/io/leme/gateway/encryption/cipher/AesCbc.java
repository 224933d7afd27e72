package io.leme.gateway.encryption.cipher;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/// A random block, then AES-CBC with PKCS #7 padding. Nothing is authenticated.
public final class AesCbc implements ValueCipher {
    private static final int BLOCK_BYTES = 16;

    private final CipherPool ciphers = new CipherPool("AES/CBC/PKCS5Padding");
    private final SecretKeySpec secret;
    private final SecureRandom random;

    public AesCbc(byte[] secret, SecureRandom random) {
        this.secret = new SecretKeySpec(secret, "AES");
        this.random = random;
    }

    @Override
    public byte[] encrypt(String key, byte[] plain) {
        int padded = (plain.length / BLOCK_BYTES + 1) * BLOCK_BYTES;
        byte[] stored = ValueCipher.withNonce(BLOCK_BYTES + padded, BLOCK_BYTES, random);
        try {
            Cipher cipher = begin(Cipher.ENCRYPT_MODE, stored);
            cipher.doFinal(plain, 0, plain.length, stored, BLOCK_BYTES);
            ciphers.release(cipher);
            return stored;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-CBC is not available", e);
        }
    }

    @Override
    public byte[] decrypt(String key, byte[] stored) throws IOException {
        int length = stored.length;
        ValueCipher.requireLength(length, 2 * BLOCK_BYTES);
        if (length % BLOCK_BYTES != 0) {
            throw new IOException("the stored data is not a multiple of the block size");
        }
        try {
            Cipher cipher = begin(Cipher.DECRYPT_MODE, stored);
            byte[] plain = cipher.doFinal(stored, BLOCK_BYTES, length - BLOCK_BYTES);
            ciphers.release(cipher);
            return plain;
        } catch (GeneralSecurityException e) {
            throw new IOException("invalid padding on input", e);
        }
    }

    private Cipher begin(int mode, byte[] stored) throws GeneralSecurityException {
        Cipher cipher = ciphers.take();
        cipher.init(mode, secret, new IvParameterSpec(stored, 0, BLOCK_BYTES), random);
        return cipher;
    }
}
