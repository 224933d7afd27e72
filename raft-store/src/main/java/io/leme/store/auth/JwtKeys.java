package io.leme.store.auth;

import io.leme.store.tls.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The keys of one signature method, which sign and verify tokens. Thread-safe.
///
/// @param signing empty if tokens are only verified
/// @param verifying the public key, or the shared secret
public record JwtKeys(JwtMethod method, Optional<Key> signing, Key verifying) {
    private static final int SECRET_BYTES = 32;

    /// Keys that cannot sign, and verify with a secret that nobody knows.
    public static JwtKeys none() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        JwtMethod method = JwtMethod.HS256;
        return new JwtKeys(
                method, Optional.empty(), new SecretKeySpec(secret, method.macAlgorithm()));
    }

    /// Reads the keys. A shared secret is the whole content of the private file.
    ///
    /// @throws IOException when the files do not hold the keys that the method needs
    public static JwtKeys read(
            JwtMethod method, Optional<Path> publicFile, Optional<Path> privateFile)
            throws IOException {
        if (method.isSymmetric()) {
            Path file = privateFile.orElseThrow(() -> missing(method, "priv-key"));
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length == 0) {
                throw new IOException(file + " is empty");
            }
            Key secret = new SecretKeySpec(bytes, method.macAlgorithm());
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

    private static IOException missing(JwtMethod method, String what) {
        return new IOException(method.label() + " needs " + what);
    }

    private void testKeys() throws IOException {
        byte[] sample = {1, 2, 3};
        try {
            if (signing.isEmpty()) {
                var _ = verifier();
            } else if (!verifies(sample, sign(sample))) {
                throw new IOException("the keys do not belong together");
            }
        } catch (GeneralSecurityException unusable) {
            throw new IOException(
                    "the keys are of no use for " + method.label() + ": " + unusable.getMessage());
        }
    }

    private Signature verifier() throws GeneralSecurityException {
        Signature signature = method.signature();
        signature.initVerify((PublicKey) verifying);
        return signature;
    }

    byte[] sign(byte[] content) throws GeneralSecurityException {
        Key key = signing.orElseThrow(() -> new SignatureException("there is no private key"));
        if (method.isSymmetric()) {
            return mac(key, content);
        }
        Signature signature = method.signature();
        signature.initSign((PrivateKey) key);
        signature.update(content);
        return signature.sign();
    }

    boolean verifies(byte[] content, byte[] signed) throws GeneralSecurityException {
        if (method.isSymmetric()) {
            return MessageDigest.isEqual(mac(verifying, content), signed);
        }
        Signature signature = verifier();
        signature.update(content);
        return signature.verify(signed);
    }

    private byte[] mac(Key key, byte[] content) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(method.macAlgorithm());
        mac.init(key);
        return mac.doFinal(content);
    }
}
