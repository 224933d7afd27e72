package io.leme.gateway.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The settings of the API, besides its controllers.
///
/// @param advertisedAddress by which pods and nodes reach the gateway; empty to derive it from the
///   address that it listens on
/// @param services their addresses and ports
/// @param authorization how actions are allowed
/// @param anonymous what requests without credentials may do
/// @param admission plugins that run before writes
/// @param release of Kubernetes
/// @param tokens names in service account tokens
/// @param bootstrapTokens whether nodes may join by bootstrap tokens
/// @param providers external services that authenticate users
/// @param routing to the services of webhooks and aggregated API servers
/// @param maxRuleAge how long cached roles and policies are used without a confirmation by the
///   store; zero for no limit
/// @param activity what the gateway does besides answering reads
public record ApiSettings(
        Optional<String> advertisedAddress,
        ServiceSettings services,
        AuthorizationSettings authorization,
        AnonymousAccess anonymous,
        AdmissionSettings admission,
        ReleaseSettings release,
        TokenNames tokens,
        boolean bootstrapTokens,
        IdentityProviders providers,
        ServiceRouting routing,
        Duration maxRuleAge,
        Activity activity) {
    public static final Duration DEFAULT_MAX_RULE_AGE = Duration.ofSeconds(10);

    /// The names in service account tokens.
    ///
    /// @param issuers the one of new tokens first; tokens of all are accepted; empty for the
    ///   default
    /// @param audiences names of the gateway itself; empty for the issuers
    /// @param keysUri where others get the public keys of the issuer; empty for the gateway
    /// @param maxLifetime of new tokens; empty for no limit
    /// @param extendExpiration whether the tokens that are mounted into pods last a year
    /// @param lookup whether a token of a secret needs that secret and its account
    public record TokenNames(
            List<String> issuers,
            List<String> audiences,
            Optional<String> keysUri,
            Optional<Duration> maxLifetime,
            boolean extendExpiration,
            boolean lookup) {
        public TokenNames {
            issuers = List.copyOf(issuers);
            audiences = List.copyOf(audiences);
        }
    }

    /// How the gateway finds the services of webhooks and aggregated API servers.
    ///
    /// @param endpoints whether it connects to an endpoint, and not to the cluster IP
    /// @param dnsFirst whether it prefers what the DNS of its machine knows
    /// @param egress an EgressSelectorConfiguration, which holds for kubelets and URLs too
    public record ServiceRouting(boolean endpoints, boolean dnsFirst, Optional<Path> egress) {
        public static final ServiceRouting CLUSTER_IP = new ServiceRouting(false, false);

        public ServiceRouting(boolean endpoints, boolean dnsFirst) {
            this(endpoints, dnsFirst, Optional.empty());
        }

        public ServiceRouting through(Optional<Path> file) {
            return new ServiceRouting(endpoints, dnsFirst, file);
        }
    }
}
