package io.leme.gateway.authn;

import java.util.List;

/// Who issues service account tokens, and whom they are for.
///
/// @param issuers the first one is in new tokens; tokens of all of them are accepted
/// @param audiences names of the gateway itself; a token without another audience is for the first
public record TokenScope(List<String> issuers, List<String> audiences) {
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

    /// Those of a token's audiences that are accepted.
    ///
    /// @param accepted empty for the gateway itself
    public List<String> matching(List<String> ofToken, List<String> accepted) {
        List<String> wanted = accepted.isEmpty() ? audiences : accepted;
        return ofToken.stream().filter(wanted::contains).toList();
    }
}
