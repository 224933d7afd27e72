package io.leme.store.auth;

import io.leme.common.jwt.SigningAlgorithm;
import io.leme.common.pem.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.util.Optional;

/// The keys of one signature method, which sign and verify tokens.
///
/// @param signing empty if tokens are only verified
/// @param verifying the public key, or the shared secret
public record JwtKeys(SigningAlgorithm method, Optional<Key> signing, Key verifying) {
    private static final int SECRET_BYTES = 32;

    /// Keys that cannot sign, and verify with a secret that nobody knows.
    public static JwtKeys none() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        SigningAlgorithm method = SigningAlgorithm.HS256;
        return new JwtKeys(method, Optional.empty(), method.secret(secret));
    }

    /// Reads the keys. A shared secret is the whole content of the private file.
    ///
    /// @throws IOException when the files do not hold the keys that the method needs
    public static JwtKeys read(
            SigningAlgorithm method, Optional<Path> publicFile, Optional<Path> privateFile)
            throws IOException {
        if (method.isSymmetric()) {
            Path file = privateFile.orElseThrow(() -> missing(method, "priv-key"));
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length == 0) {
                throw new IOException(file + " is empty");
            }
            Key secret = method.secret(bytes);
            return new JwtKeys(method, Optional.of(secret), secret);
        }
        Optional<Key> signing = Optional.empty();
        if (privateFile.isPresent()) {
            signing = Optional.of(new PemFile(privateFile.get()).privateKey());
        }
        Path verifying =
                publicFile.or(() -> privateFile).orElseThrow(() -> missing(method, "pub-key"));
        JwtKeys keys = new JwtKeys(method, signing, new PemFile(verifying).publicKey());
        keys.testKeys();
        return keys;
    }

    private static IOException missing(SigningAlgorithm method, String what) {
        return new IOException(method.label() + " needs " + what);
    }

    private void testKeys() throws IOException {
        byte[] sample = {1, 2, 3};
        try {
            if (signing.isEmpty()) {
                testVerifyingKey(sample);
            } else if (!method.verifies(verifying, sample, method.sign(signing.get(), sample))) {
                throw new IOException("the keys do not belong together");
            }
        } catch (GeneralSecurityException unusable) {
            throw new IOException(
                    "the keys cannot be used with "
                            + method.label()
                            + ": "
                            + unusable.getMessage());
        }
    }

    private void testVerifyingKey(byte[] sample) throws GeneralSecurityException {
        try {
            var _ = method.verifies(verifying, sample, sample);
        } catch (SignatureException _) {
            // The key was accepted, and the sample is no signature.
        }
    }
}
