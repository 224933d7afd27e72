package io.leme.gateway.http.filter;

import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Optional;

/// The ways in which roles grant impersonation, in the order in which they are tried. All but
/// [#LEGACY] are constrained: they also need a permission for what the request does.
enum ImpersonationMode {
    /// A service account acts as the node that its token is bound to.
    ASSOCIATED_NODE("associated-node"),
    ARBITRARY_NODE("arbitrary-node"),
    SERVICE_ACCOUNT("serviceaccount"),
    /// Any user that is neither a node nor a service account, with uid, groups and extra.
    USER_INFO("user-info"),
    /// The verb `impersonate`, which allows all that the impersonated user may do.
    LEGACY("");

    private static final String NODE_NAME = "authentication.kubernetes.io/node-name";

    private final String nameInVerbs;

    ImpersonationMode(String nameInVerbs) {
        this.nameInVerbs = nameInVerbs;
    }

    boolean isConstrained() {
        return this != LEGACY;
    }

    /// The verb that the caller needs on the user and on each of its attributes.
    String verb() {
        return isConstrained() ? "impersonate:" + nameInVerbs : "impersonate";
    }

    /// The verb that the caller needs on the target of a request with this verb.
    String verbOn(String requestVerb) {
        return "impersonate-on:" + nameInVerbs + ":" + requestVerb;
    }

    /// Whether this mode can grant the impersonation at all.
    boolean covers(User caller, ImpersonationHeaders wanted) {
        return switch (this) {
            case ASSOCIATED_NODE ->
                    ARBITRARY_NODE.covers(caller, wanted) && wanted.node().equals(nodeOf(caller));
            case ARBITRARY_NODE -> wanted.hasNameOnly() && wanted.node().isPresent();
            case SERVICE_ACCOUNT -> wanted.hasNameOnly() && wanted.account().isPresent();
            case USER_INFO -> wanted.node().isEmpty() && wanted.account().isEmpty();
            case LEGACY -> true;
        };
    }

    private static Optional<String> nodeOf(User caller) {
        List<String> nodes = caller.extra().getOrDefault(NODE_NAME, List.of());
        return nodes.size() == 1 && ServiceAccountTokens.account(caller.name()).isPresent()
                ? Optional.of(nodes.getFirst())
                : Optional.empty();
    }
}
