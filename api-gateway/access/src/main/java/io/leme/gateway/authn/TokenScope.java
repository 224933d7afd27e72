package io.leme.gateway.authn;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The issuers, audiences and maximum lifetime of service account tokens.
///
/// @param issuers the first one is in new tokens; tokens of all of them are accepted
/// @param audiences names of the gateway itself; a token without another audience is for the first
/// @param maxLifetime of new tokens; empty for no limit
/// @param extendExpiration whether the tokens that are mounted into pods last a year
/// @param lookup whether a token of a secret needs that secret and its account
public record TokenScope(
        List<String> issuers,
        List<String> audiences,
        Optional<Duration> maxLifetime,
        boolean extendExpiration,
        boolean lookup) {
    private static final List<String> CLUSTER =
            List.of("https://kubernetes.default.svc.cluster.local");

    /// The names that a cluster has by default.
    public static final TokenScope STANDARD = new TokenScope(CLUSTER, CLUSTER);

    public TokenScope {
        if (issuers.isEmpty() || audiences.isEmpty()) {
            throw new IllegalArgumentException("tokens need an issuer and an audience");
        }
        issuers = List.copyOf(issuers);
        audiences = List.copyOf(audiences);
    }

    /// With the defaults of kube-apiserver for the rest.
    public TokenScope(
            List<String> issuers, List<String> audiences, Optional<Duration> maxLifetime) {
        this(issuers, audiences, maxLifetime, true, true);
    }

    /// Without a limit for the lifetime.
    public TokenScope(List<String> issuers, List<String> audiences) {
        this(issuers, audiences, Optional.empty());
    }

    /// Those of a token's audiences that are accepted.
    ///
    /// @param accepted empty for the gateway itself
    public List<String> matching(List<String> ofToken, List<String> accepted) {
        List<String> wanted = accepted.isEmpty() ? audiences : accepted;
        return ofToken.stream().filter(wanted::contains).toList();
    }
}
