package io.leme.gateway.encryption;

import io.leme.gateway.encryption.cipher.ValueCipher;
import io.leme.gateway.storage.ValueTransformer;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads and writes the values of one key of the configuration file, without their prefix.
/// Thread-safe.
final class KeyTransformer implements ValueTransformer {
    /// Kubernetes advises to replace a key of AES-GCM after this many writes. That is far below the
    /// cipher's limit of 2^32, which holds for the sum of all processes that have ever had the key.
    private static final long ADVISED_GCM_WRITES = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(KeyTransformer.class);

    private final String name;
    private final KeyAlgorithm algorithm;
    private final ValueCipher cipher;
    private final AtomicLong writes = new AtomicLong();

    KeyTransformer(EncryptionConfig.Entry.Key key, SecureRandom random) {
        this.name = key.name();
        this.algorithm = key.algorithm();
        this.cipher = algorithm.cipher(key.secret(), random);
    }

    @Override
    public byte[] toStorage(String key, byte[] plain) {
        if (algorithm == KeyAlgorithm.AES_GCM) {
            countWrite();
        }
        return cipher.encrypt(key, plain);
    }

    @Override
    public Plain fromStorage(String key, byte[] stored) throws IOException {
        return new Plain(cipher.decrypt(key, stored), false);
    }

    /// Warns at the advised number, and whenever the count has doubled.
    private void countWrite() {
        long count = writes.incrementAndGet();
        if (count % ADVISED_GCM_WRITES == 0 && Long.bitCount(count / ADVISED_GCM_WRITES) == 1) {
            LOG.warn(
                    "The aesgcm key {} has encrypted {} values here and should be rotated",
                    name,
                    count);
        }
    }
}
