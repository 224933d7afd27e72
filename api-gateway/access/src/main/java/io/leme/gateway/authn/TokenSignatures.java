package io.leme.gateway.authn;

import io.leme.common.jwt.JsonWebToken;
import io.leme.common.jwt.SigningAlgorithm;
import java.security.PublicKey;
import java.util.Optional;

/// Verifies token signatures by the rules of Kubernetes: the token names its algorithm, which must
/// match the key.
public final class TokenSignatures {
    private TokenSignatures() {}

    /// Empty if it is not accepted, or if the header asks for extensions, of which none is known.
    public static Optional<SigningAlgorithm> algorithm(JsonWebToken token) {
        return token.algorithm()
                .filter(each -> SigningAlgorithm.RSA_AND_ECDSA.contains(each.label()))
                .filter(_ -> !token.asksForExtensions());
    }

    /// Whether the key has signed the token. A token that names a key is checked with no other.
    public static boolean isSignedBy(JsonWebToken token, PublicKey key, String keyId) {
        return (token.keyId().isEmpty() || token.keyId().equals(keyId))
                && algorithm(token)
                        .filter(each -> each.fits(key) && token.isSignedBy(each, key))
                        .isPresent();
    }
}
