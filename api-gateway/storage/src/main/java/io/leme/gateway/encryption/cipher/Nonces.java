package io.leme.gateway.encryption.cipher;

import java.security.SecureRandom;
import java.util.Arrays;

/// Random bytes that begin an encrypted value.
final class Nonces {
    private Nonces() {}

    /// An array of `length` bytes, of which the first `nonceBytes` are random.
    static byte[] start(int length, int nonceBytes, SecureRandom random) {
        byte[] nonce = new byte[nonceBytes];
        random.nextBytes(nonce);
        return Arrays.copyOf(nonce, length);
    }
}
