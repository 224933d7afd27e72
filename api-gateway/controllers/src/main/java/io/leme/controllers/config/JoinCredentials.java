package io.leme.controllers.config;

import io.leme.common.digest.Digests;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.stream.Collectors;

/// What a node needs to find the gateway, to trust it, and to be let in.
///
/// @param endpoint `HOST:PORT`
/// @param authority the CA of the gateway's certificate
/// @param expiry of the bootstrap token
public record JoinCredentials(
        String endpoint,
        X509Certificate authority,
        String tokenId,
        String tokenSecret,
        Instant expiry) {
    /// With a new token.
    public static JoinCredentials create(
            String endpoint, X509Certificate authority, Instant expiry, SecureRandom random) {
        return new JoinCredentials(
                endpoint, authority, randomText(6, random), randomText(16, random), expiry);
    }

    private static String randomText(int length, SecureRandom random) {
        return random.ints(length, 0, Character.MAX_RADIX)
                .mapToObj(digit -> Integer.toString(digit, Character.MAX_RADIX))
                .collect(Collectors.joining());
    }

    public String server() {
        return "https://" + endpoint;
    }

    /// The file for `kubeadm join --config`, which keeps the token out of command lines.
    public String configuration() {
        String hash = Digests.sha256Hex(authority.getPublicKey().getEncoded());
        return """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: JoinConfiguration
        discovery:
          bootstrapToken:
            apiServerEndpoint: "%s"
            token: "%s.%s"
            caCertHashes: ["sha256:%s"]
        """
                .formatted(endpoint, tokenId, tokenSecret, hash);
    }

    /// Without the secret.
    @Override
    public String toString() {
        return "token " + tokenId + " for " + endpoint;
    }
}
