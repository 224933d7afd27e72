package io.leme.gateway.encryption.cipher;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.Arrays;

/// Encrypts values with one key. Thread-safe.
public interface ValueCipher {
    /// @param key of the value in the store, which some ciphers authenticate
    byte[] encrypt(String key, byte[] plain);

    /// @throws IOException if the value is damaged, or was encrypted with another key
    byte[] decrypt(String key, byte[] stored) throws IOException;

    /// @throws IOException if a value has fewer bytes than its layout needs
    static void requireLength(int length, int least) throws IOException {
        if (length < least) {
            throw new IOException("the stored data was shorter than the required size");
        }
    }

    /// An array of `length` bytes, of which the first `nonceBytes` are random.
    static byte[] withNonce(int length, int nonceBytes, SecureRandom random) {
        byte[] nonce = new byte[nonceBytes];
        random.nextBytes(nonce);
        return Arrays.copyOf(nonce, length);
    }
}
