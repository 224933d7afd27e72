package io.leme.gateway.authn;

import io.leme.machinery.meta.NamespacedName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// The claims of a service account token.
///
/// @param account service account that the token belongs to
/// @param uid uid of the account, which distinguishes it from a later account of the same name
/// @param audiences intended recipients, at least one
/// @param boundTo objects that the token is bound to: a secret, a node, or a pod with its node;
///   empty if it is bound to the account alone
/// @param issuedAt time of issue
/// @param expiresAt expiry time
public record ServiceAccountClaims(
        NamespacedName account,
        String uid,
        List<String> audiences,
        List<Bound> boundTo,
        Instant issuedAt,
        Instant expiresAt) {
    private static final Duration MOUNTED_LIFETIME = Duration.ofSeconds(3607);

    /// An object that a token is bound to.
    ///
    /// @param kind `Pod`, `Secret` or `Node`
    /// @param uid empty for the node of a pod if it does not exist
    public record Bound(String kind, String name, String uid) {}

    public ServiceAccountClaims {
        audiences = List.copyOf(audiences);
        boundTo = List.copyOf(boundTo);
        if (audiences.isEmpty()) {
            throw new IllegalArgumentException("a token needs an audience");
        }
    }

    /// Whether this is the token that admission mounts into a pod, which has a lifetime that nobody
    /// else asks for.
    boolean isMounted(List<String> ownAudiences) {
        return Duration.between(issuedAt, expiresAt).equals(MOUNTED_LIFETIME)
                && boundTo.stream().anyMatch(bound -> bound.kind().equals("Pod"))
                && ownAudiences.containsAll(audiences);
    }
}
