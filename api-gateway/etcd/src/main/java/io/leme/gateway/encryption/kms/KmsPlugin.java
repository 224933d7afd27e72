package io.leme.gateway.encryption.kms;

import com.google.protobuf.ByteString;
import io.leme.common.protobuf.RawProtobuf;
import java.io.IOException;
import java.util.UUID;

/// The three calls of the service `v2.KeyManagementService`, with the numbers of their fields.
record KmsPlugin(KmsChannel channel) {
    /// @param health `ok`, or what is wrong
    /// @param keyId of the key with which the plugin encrypts now
    record State(String version, String health, String keyId) {}

    State status() throws KmsFailure {
        RawProtobuf response = channel.call("Status", RawProtobuf.EMPTY);
        return new State(response.text(1), response.text(2), response.text(3));
    }

    SealedKey encrypt(byte[] seed) throws IOException {
        RawProtobuf request = RawProtobuf.EMPTY.with(1, ByteString.copyFrom(seed)).with(2, uid());
        RawProtobuf response = channel.call("Encrypt", request);
        return new SealedKey(response.text(2), response.bytes(1), response.map(3), SealedKey.SEED);
    }

    byte[] decrypt(SealedKey key) throws KmsFailure {
        RawProtobuf request =
                RawProtobuf.EMPTY
                        .with(1, key.ciphertext())
                        .with(2, uid())
                        .with(3, key.keyId())
                        .with(4, key.annotations());
        return channel.call("Decrypt", request).bytes(1).toByteArray();
    }

    /// Names a call in the log of the plugin.
    private static String uid() {
        return UUID.randomUUID().toString();
    }
}
