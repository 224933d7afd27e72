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

    /// The default settings.
    public static final ApiSettings STANDARD =
            defaults(AuthorizationSettings.ByFlags.STANDARD, false, ServiceRouting.CLUSTER_IP);

    /// The settings of `leme up`, whose callers without credentials are `system:anonymous` and
    /// whose nodes may join by bootstrap tokens, as in clusters that kubeadm creates.
    ///
    /// @param simulated whether its kubelets are mostly simulated
    public static ApiSettings ofCluster(boolean simulated, ServiceRouting routing) {
        return defaults(
                simulated ? new AuthorizationSettings.OfSimulation() : STANDARD.authorization,
                true,
                routing);
    }

    /// The settings for the backup of a cluster. Its bootstrap tokens and its roles for anonymous
    /// callers let nobody in, because they were not made for this server.
    public static ApiSettings ofBackup(ServiceRouting routing) {
        return defaults(STANDARD.authorization, false, routing);
    }

    /// @param joinable whether bootstrap tokens and the roles of anonymous callers apply
    private static ApiSettings defaults(
            AuthorizationSettings authorization, boolean joinable, ServiceRouting routing) {
        return new ApiSettings(
                Optional.empty(),
                ServiceSettings.STANDARD,
                authorization,
                joinable ? AnonymousAccess.BY_ROLES_OR_FILE : AnonymousAccess.HEALTH_AND_VERSION,
                AdmissionSettings.STANDARD,
                ReleaseSettings.STANDARD,
                new TokenNames(List.of(), List.of(), Optional.empty(), Optional.empty()),
                joinable,
                IdentityProviders.NONE,
                routing,
                DEFAULT_MAX_RULE_AGE,
                Activity.STANDARD);
    }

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

        /// With the defaults of kube-apiserver for the rest.
        public TokenNames(
                List<String> issuers,
                List<String> audiences,
                Optional<String> keysUri,
                Optional<Duration> maxLifetime) {
            this(issuers, audiences, keysUri, maxLifetime, true, true);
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
