package io.leme.gateway.encryption.cipher;

import java.io.IOException;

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
}
