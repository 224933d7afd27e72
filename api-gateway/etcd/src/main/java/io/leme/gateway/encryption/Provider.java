package io.leme.gateway.encryption;

import io.leme.gateway.encryption.kms.KmsEndpoint;
import io.leme.gateway.encryption.kms.KmsTransformer;
import io.leme.gateway.storage.ValueTransformer;
import java.security.SecureRandom;

/// One way to store values.
///
/// @param prefix of its values in the store; empty if they are not encrypted
/// @param transformer reads and writes what follows the prefix
record Provider(String prefix, ValueTransformer transformer) {
    static final Provider IDENTITY = new Provider("", ValueTransformer.IDENTITY);

    /// Begins every prefix, and no object in JSON or protobuf.
    static final String ENCRYPTED = "k8s:enc:";

    static Provider of(EncryptionConfig.Entry.Key key, SecureRandom random) {
        return new Provider(prefixOf(key), new KeyTransformer(key, random));
    }

    static String prefixOf(EncryptionConfig.Entry.Key key) {
        return ENCRYPTED + key.algorithm().field() + ":v1:" + key.name() + ":";
    }

    static Provider of(KmsEndpoint endpoint, KmsTransformer transformer) {
        return new Provider(ENCRYPTED + "kms:v2:" + endpoint.name() + ":", transformer);
    }
}
