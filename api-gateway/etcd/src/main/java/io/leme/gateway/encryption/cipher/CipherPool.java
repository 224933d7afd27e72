package io.leme.gateway.encryption.cipher;

import java.security.GeneralSecurityException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import javax.crypto.Cipher;

/// Keeps idle ciphers, because finding one and expanding its key takes longer than encrypting a
/// small value. Requests run on virtual threads, so a thread-local would not be used twice.
///
/// Threads: any.
final class CipherPool {
    private static final int MAX_IDLE = 16;

    private final String transformation;
    private final BlockingQueue<Cipher> idle = new ArrayBlockingQueue<>(MAX_IDLE);

    CipherPool(String transformation) {
        this.transformation = transformation;
    }

    /// The caller has to initialize it.
    Cipher take() throws GeneralSecurityException {
        Cipher cipher = idle.poll();
        return cipher == null ? Cipher.getInstance(transformation) : cipher;
    }

    void release(Cipher cipher) {
        boolean _ = idle.offer(cipher);
    }
}
