package io.leme.gateway.encryption;

import io.leme.gateway.encryption.cipher.AesCbc;
import io.leme.gateway.encryption.cipher.AesGcm;
import io.leme.gateway.encryption.cipher.Secretbox;
import io.leme.gateway.encryption.cipher.ValueCipher;
import java.security.SecureRandom;
import java.util.List;

/// The providers whose keys are in the configuration file.
public enum KeyAlgorithm {
    AES_GCM("aesgcm", AesGcm.KEY_SIZES),
    AES_CBC("aescbc", AesGcm.KEY_SIZES),
    SECRETBOX("secretbox", List.of(Secretbox.KEY_BYTES));

    private final String field;

    @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
    private final List<Integer> keySizes;

    KeyAlgorithm(String field, List<Integer> keySizes) {
        this.field = field;
        this.keySizes = keySizes;
    }

    /// Its name in the configuration and in the prefix of values.
    public String field() {
        return field;
    }

    /// The allowed lengths of a key, in bytes.
    public List<Integer> keySizes() {
        return keySizes;
    }

    ValueCipher cipher(byte[] secret, SecureRandom random) {
        return switch (this) {
            case AES_GCM -> AesGcm.withKey(secret, random);
            case AES_CBC -> new AesCbc(secret, random);
            case SECRETBOX -> new Secretbox(secret, random);
        };
    }
}
