package io.leme.gateway.authn;

import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.JsonWebToken;
import io.leme.common.jwt.SigningAlgorithm;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;

/// The keys of service account tokens.
///
/// @param signing signs new tokens
/// @param verifying a token is genuine if one of these verifies it
public record TokenKeys(PrivateKey signing, List<PublicKey> verifying) {
    public TokenKeys {
        verifying = List.copyOf(verifying);
    }

    /// The header of new tokens: the id of the public key that verifies them, if there is one.
    Map<String, String> header() {
        JsonWebToken sample = JsonWebToken.parse(sign(Map.of(), "{}")).orElseThrow();
        return verifying.stream()
                .filter(key -> TokenSignatures.isSignedBy(sample, key, ""))
                .findFirst()
                .map(key -> Map.of("kid", JsonWebKeys.id(key)))
                .orElse(Map.of());
    }

    /// Whether new tokens are accepted.
    public boolean verifyOwnTokens() {
        return !header().isEmpty();
    }

    /// Returns a token with this payload.
    String sign(Map<String, String> header, String payload) {
        try {
            return JsonWebToken.sign(SigningAlgorithm.of(signing), signing, header, payload);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of service accounts can't sign", e);
        }
    }

    /// Whether the key that a token names has signed it; any key, if it names none.
    boolean haveSigned(JsonWebToken token) {
        return verifying.stream()
                .anyMatch(key -> TokenSignatures.isSignedBy(token, key, JsonWebKeys.id(key)));
    }
}
